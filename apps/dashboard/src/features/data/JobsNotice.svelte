<script lang="ts">
  import { useAccess } from '../../state/context.js';
  import { href } from '../../state/route.js';
  import { count } from '../../text/phrases.js';
  import { liveRows, liveSearch } from './state/queues.js';
  import { provideQuietStore } from './state/quiet-store.svelte.js';

  /** Leads from the first page to the jobs, if the store has a queue. */
  const access = useAccess();
  const revision = provideQuietStore();
  const search = liveSearch(() => access.limits?.read ?? [''], revision);
  const read = liveRows(() => search.answer?.value.queues ?? [], revision);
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
