<script lang="ts">
  import { backend } from '../../../api/backend.js';
  import { useCluster, useI18n } from '../../../state/context.js';
  import { href } from '../../../state/route.js';
  import EventFeed from '../../events/EventFeed.svelte';
  import RequestList from '../../members/RequestList.svelte';
  import Comparison from './Comparison.svelte';
  import NodeTable from './NodeTable.svelte';
  import ProcessLog from './ProcessLog.svelte';

  /** One node: its row, events and output, and its values beside the leader's. */
  const { id }: { id: string } = $props();

  const cluster = useCluster();
  const i18n = useI18n();
  const t = $derived(i18n.t.nodes);
  const { nodes } = $derived(cluster.view);
  const node = $derived(nodes.find((one) => one.id === id));
</script>

<article aria-label={t.nodeNamed(id)} data-node={id} data-liveness={node?.liveness} tabindex="-1">
  <header>
    <h1>{t.nodeNamed(id)}</h1>
    <a class="button" href={href('nodes')}>{t.toAll}</a>
    {#each nodes.filter((one) => one !== node) as other (other.id)}
      <a class="button mono" href={href('nodes', other.id)}>{other.id}</a>
    {/each}
  </header>
  {#if node}
    {@const { status, process, problem } = node}
    <NodeTable nodes={[node]} />
    {#if status?.clusterId === null}<p>{t.blank}</p>{/if}
    {#if status?.removed}<p>{t.removed}</p>{/if}
    {#if !process}<p>{t.elsewhere}</p>{/if}
    {#if node.liveness === 'live'}
      {#each status?.connections.filter(({ connected }) => !connected) ?? [] as peer (peer.id)}
        <p class="warning">{t.notConnected(peer.id, peer.error)}</p>
      {/each}
    {:else if problem}
      <p class="warning">{t.problem(problem)}</p>
    {/if}
    <RequestList />
    <div class="feeds">
      {#key id}<EventFeed of={id} />{/key}
      {#if process && !backend().isSimulated}<ProcessLog {process} />{/if}
    </div>
    <Comparison nodes={[node, ...nodes.filter((one) => one.leads && one !== node)]} />
  {:else}
    <p>{t.unknownNode(id)}</p>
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
