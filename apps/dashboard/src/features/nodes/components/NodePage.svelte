<script lang="ts">
  import { backend } from '../../../api/backend.js';
  import { clusterConflictOf } from '../../../history/cluster/reasons.js';
  import { useCluster } from '../../../state/context.js';
  import { href } from '../../../state/route.js';
  import CopyButton from '../../../ui/CopyButton.svelte';
  import NodeEvents from './NodeEvents.svelte';
  import NodeTable from './NodeTable.svelte';
  import ProcessLog from './ProcessLog.svelte';

  /** One node: its row, its broken connections, and the output of its process or else its events. */
  const { id }: { id: string } = $props();

  const cluster = useCluster();
  const { at, nodes, configuration } = $derived(cluster.view);
  const node = $derived(nodes.find((one) => one.id === id));
</script>

<article aria-label="Node {id}" data-node={id} data-liveness={node?.liveness} tabindex="-1">
  <header>
    <h1>Node {id}</h1>
    {#if node}
      <CopyButton
        text={JSON.stringify({ at, node, metrics: cluster.history.metricsAt(id, at) }, null, 2)}
        name="Copy as JSON"
        label="Copy as JSON"
      />
    {/if}
    <a class="button" href={href('nodes')}>All nodes</a>
    {#each nodes.filter((one) => one !== node) as other (other.id)}
      <a class="button mono" href={href('nodes', other.id)}>{other.id}</a>
    {/each}
  </header>
  {#if node}
    {const { status, process, problem } = $derived(node)}
    {const conflict = $derived(clusterConflictOf(node, configuration))}
    <NodeTable nodes={[node]} />
    {#if status?.clusterId === null}<p>Its volume is empty: it has not joined a cluster.</p>{/if}
    {#if conflict}
      <p class="warning">{conflict}</p>
    {:else if node.membership === 'removed'}
      <p>The cluster has removed it. It is inactive until it joins again.</p>
    {/if}
    {#if !process}
      <p>Started elsewhere: only its service manager or its command can start it.</p>
    {/if}
    {#if node.liveness === 'live'}
      {#each status?.connections.filter(({ connected }) => !connected) ?? [] as peer (peer.id)}
        <p class="warning">
          No connection to {peer.id}{peer.error === null ? '.' : `: ${peer.error}`}
        </p>
      {/each}
    {:else if problem}
      <p class="warning">Connection: {problem}</p>
    {/if}
    {#if !process}<NodeEvents {id} />{:else if !backend().isSimulated}<ProcessLog {process} />{/if}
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
</style>
