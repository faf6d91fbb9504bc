<script lang="ts">
  import { useActions, useCluster, useRouter } from '../../state/context.js';
  import AddNodeDialog from '../members/AddNodeDialog.svelte';
  import ChangeMembers from '../members/ChangeMembers.svelte';
  import QuorumSummary from '../members/QuorumSummary.svelte';
  import RequestList from '../members/RequestList.svelte';
  import NodePage from './components/NodePage.svelte';
  import NodeTable from './components/NodeTable.svelte';

  /** All nodes and the changes of members, or the page of one node. */
  const actions = useActions();
  const cluster = useCluster();
  const router = useRouter();
  const { nodes, configuration } = $derived(cluster.view);
  const whyNot = $derived(actions.whyNot('operator'));
  let isChanging = $state(false);
</script>

{#if router.item !== null}
  <NodePage id={router.item} />
{:else}
  <div class="page">
    <header>
      <div>
        <h1>Nodes</h1>
        <QuorumSummary />
      </div>
      {#if configuration.members.length > 0}
        <button
          type="button"
          class="button"
          aria-expanded={isChanging}
          disabled={whyNot !== null}
          title={whyNot}
          onclick={() => (isChanging = !isChanging)}
        >
          Change members…
        </button>
        <button
          type="button"
          class="button primary"
          disabled={whyNot !== null}
          title={whyNot}
          onclick={() => router.set({ add: 'node' })}
        >
          Add a node…
        </button>
      {/if}
    </header>
    {#if isChanging}<ChangeMembers onclose={() => (isChanging = false)} />{/if}
    {#if nodes.length === 0}
      <p>There are no nodes yet.</p>
    {:else}
      <NodeTable {nodes} />
      <RequestList />
    {/if}
  </div>
  {#if router.params.add !== undefined}
    <AddNodeDialog onclose={() => router.set({ add: null })} />
  {/if}
{/if}

<style>
  .page {
    display: flex;
    flex-direction: column;
    gap: var(--space-4);
  }

  header {
    display: flex;
    flex-wrap: wrap;
    align-items: end;
    gap: var(--space-2);
  }

  header div {
    display: grid;
    flex: 1 1 20rem;
    gap: var(--space-1);
  }
</style>
