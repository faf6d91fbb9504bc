<script lang="ts">
  import { useAccess, useCluster } from '../../state/context.js';
  import { href } from '../../state/route.js';
  import { count } from '../../text/phrases.js';
  import { chooseNode } from './logic/choose-node.js';
  import { LiveStore, provideLiveStore } from './state/live-store.svelte.js';
  import { liveRows, liveSearch } from './state/queues.js';

  /** Leads from the first page to the jobs, if the store has a queue. */
  const [access, cluster] = [useAccess(), useCluster()];
  const everyMs = 10_000;
  const node = $derived(chooseNode(cluster.present, null));
  const id = $derived(node?.id);
  const url = $derived(id && cluster.addressOf(id)?.url);
  // Any other read would send messages, which the ring shows.
  const source = $derived(
    id && url ? ({ address: { id, url }, consistency: 'local' } as const) : null,
  );
  let revision = $state(0);
  $effect(() => {
    const follow = () => document.hidden || (revision = node?.status?.appliedIndex ?? 0);
    const timer = setInterval(follow, everyMs);
    return () => clearInterval(timer);
  });
  provideLiveStore(
    new LiveStore({
      source: () => source,
      root: () => '',
      appliedIndex: () => 0,
      shouldWatch: () => false,
    }),
  );
  const search = liveSearch(
    () => access.limits?.read ?? [''],
    () => revision,
  );
  const read = liveRows(
    () => search.answer?.value.queues ?? [],
    () => revision,
  );
  const rows = $derived(read.problem ? [] : (read.answer?.value ?? []));
  const failed = $derived(rows.reduce((sum, row) => sum + row.failed, 0));
  const unserved = $derived(rows.filter((row) => row.workers === 0).length);
</script>

{#if rows.length > 0}
  <p>
    <a href={href('data', 'jobs')} style:color="inherit">Jobs in {count(rows.length, 'queue')}</a>
    {#if failed > 0}· <span class="problem">{count(failed, 'job')} failed</span>{/if}
    {#if unserved > 0}· <span class="warning">
        {count(unserved, 'queue')} without a worker
      </span>{/if}
  </p>
{/if}
