<script lang="ts">
  import { useAccess, useCluster } from '../../state/context.js';
  import { href } from '../../state/route.js';
  import { count } from '../../text/phrases.js';
  import { liveRows, liveSearch, troubleOf } from './state/queues.js';
  import { provideQuietStore } from './state/quiet-store.svelte.js';

  /** Leads from the first page to the jobs, if the store has a queue. */
  const [access, cluster] = [useAccess(), useCluster()];
  const revision = provideQuietStore();
  const search = liveSearch(() => access.scope?.read ?? [''], revision);
  const read = liveRows(() => search.answer?.value.queues ?? [], revision);
  const rows = $derived(read.problem ? [] : (read.answer?.value ?? []));
  const failed = $derived(rows.reduce((sum, row) => sum + row.failed, 0));
  const troubles = $derived(rows.flatMap((row) => troubleOf(row, read.answer?.at ?? 0) ?? []));
</script>

{#if rows.length > 0}
  <p>
    <a href={href('data', 'jobs')} style:color="inherit">Jobs in {count(rows.length, 'queue')}</a>
    {#if failed > 0}· <span class="problem">{count(failed, 'job')} failed</span>{/if}
    {#each new Set(troubles) as trouble (trouble)}
      {const queues = $derived(troubles.filter((one) => one === trouble))}
      {' '}· <span class="warning">{count(queues.length, 'queue')} {trouble}</span>
    {/each}
    {#if !cluster.present.leadership.confirmed}<i class="eyebrow">(last known)</i>{/if}
  </p>
{/if}
