<script lang="ts">
  import { backend } from '../../api/backend.js';
  import { useActions, useCluster, useRouter } from '../../state/context.js';
  import ActionButton from '../../ui/ActionButton.svelte';
  import AddByAddress from '../members/AddByAddress.svelte';
  import NodePage from './components/NodePage.svelte';
  import NodeTable from './components/NodeTable.svelte';

  /** All nodes, or the page of one node. */
  const actions = useActions();
  const cluster = useCluster();
  const router = useRouter();
  const { nodes } = $derived(cluster.view);
  const addNode = $derived(actions.find('add-node'));
  const hasMembers = $derived(cluster.present.configuration.members.length > 0);
</script>

{#if router.item !== null}
  <NodePage id={router.item} />
{:else}
  <div>
    <header>
      <h1>Nodes</h1>
      {#if addNode}<ActionButton action={addNode} />{/if}
    </header>
    {#if nodes.length === 0}
      <p>There are no nodes yet.</p>
    {:else}
      <NodeTable {nodes} />
    {/if}
    {#if hasMembers && !backend().isSimulated}<AddByAddress />{/if}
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
    justify-content: space-between;
  }
</style>
