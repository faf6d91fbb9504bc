<script lang="ts">
  import { backend } from '../../../api/backend.js';
  import { useCluster } from '../../../state/context.js';
  import { href } from '../../../state/route.js';
  import EventFeed from '../../events/EventFeed.svelte';
  import RequestList from '../../members/RequestList.svelte';
  import Comparison from './Comparison.svelte';
  import NodeTable from './NodeTable.svelte';
  import ProcessLog from './ProcessLog.svelte';
  import { nodeWords } from '../words.js';

  /** One node: its row, events and output, and its values beside the leader's. */
  const { id }: { id: string } = $props();

  const cluster = useCluster();
  const { nodes } = $derived(cluster.view);
  const node = $derived(nodes.find((one) => one.id === id));
</script>

<article aria-label="Node {id}" data-node={id} data-liveness={node?.liveness} tabindex="-1">
  <header>
    <h1>Node {id}</h1>
    <a class="button" href={href('nodes')}>All nodes</a>
    {#each nodes.filter((one) => one !== node) as other (other.id)}
      <a class="button mono" href={href('nodes', other.id)}>{other.id}</a>
    {/each}
  </header>
  {#if node}
    {@const { status, process, problem } = node}
    <NodeTable nodes={[node]} />
    {#if status?.clusterId === null}<p>Its volume is empty: it belongs to no cluster yet.</p>{/if}
    {#if status?.removed}<p>
        The cluster has removed it. It is inactive until it is added again.
      </p>{/if}
    {#if !process}<p>Started elsewhere: it cannot be stopped or started here.</p>{/if}
    {#if node.liveness === 'live'}
      {#each status?.connections.filter(({ connected }) => !connected) ?? [] as peer (peer.id)}
        <p class="warning">{nodeWords.notConnected(peer.id, peer.error)}</p>
      {/each}
    {:else if problem}
      <p class="warning">Connection: {problem}</p>
    {/if}
    <RequestList />
    <div class="feeds">
      {#key id}<EventFeed of={id} />{/key}
      {#if process && !backend().isSimulated}<ProcessLog {process} />{/if}
    </div>
    <Comparison nodes={[node, ...nodes.filter((one) => one.leads && one !== node)]} />
  {:else}
    <p>There is no node {id}.</p>
  {/if}
</article>

<style>
  article {
    display: flex;
    flex-direction: column;
    gap: var(--space-4);
    outline: none;
    overflow-wrap: break-word;
  }

  header {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--space-1);
  }

  h1 {
    flex: auto;
    min-width: 0;
  }

  .feeds {
    display: grid;
    grid-auto-rows: 18rem;
    grid-template-columns: repeat(auto-fit, minmax(min(26rem, 100%), 1fr));
    gap: var(--space-4);
  }
</style>
