<script lang="ts">
  import { backend } from '../../api/backend.js';
  import { useActions, useCluster, useRouter } from '../../state/context.js';
  import ActionButton from '../../ui/ActionButton.svelte';
  import { joinNodeId } from '../members/member-actions.js';
  import RecoveryOffer from '../members/RecoveryOffer.svelte';
  import CompareReplicas from './components/CompareReplicas.svelte';
  import NodePage from './components/NodePage.svelte';
  import NodeTable from './components/NodeTable.svelte';

  /** All nodes, or the page of one node. */
  const actions = useActions();
  const cluster = useCluster();
  const router = useRouter();
  const { nodes, configuration } = $derived(cluster.view);
  const joinNode = $derived(actions.find(joinNodeId));
</script>

{#if router.item !== null}
  <NodePage id={router.item} />
{:else}
  <div>
    <header>
      <h1>Nodes</h1>
      <RecoveryOffer />
      {#if configuration.members.length > 1 && !backend().isSimulated}<CompareReplicas />{/if}
      {#if joinNode}<ActionButton action={joinNode} />{/if}
    </header>
    {#if nodes.length === 0}
      <p>There are no nodes yet.</p>
    {:else}
      <NodeTable {nodes} />
    {/if}
    {#if configuration.clusterId}
      <p class="eyebrow">Cluster id: <code>{configuration.clusterId}</code></p>
    {/if}
  </div>
{/if}

<style>
  div {
    display: flex;
    flex-direction: column;
    gap: var(--space-4);
  }

  header {
    display: flex;
    align-items: center;
    gap: var(--space-2);
  }

  h1 {
    flex: 1;
  }
</style>
