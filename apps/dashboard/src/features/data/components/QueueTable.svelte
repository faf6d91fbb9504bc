<script lang="ts">
  import { untrack } from 'svelte';
  import { dueForMs, type JobState, jobStates, type QueueAddress } from '@quorate/job-admin';
  import { useCluster, useRouter } from '../../../state/context.js';
  import { href } from '../../../state/route.js';
  import { count } from '../../../text/phrases.js';
  import { duration, integer } from '../../../text/notation.js';
  import { useLiveStore } from '../state/live-store.svelte.js';
  import { liveRows } from '../state/queues.js';
  import ReadProblem from './ReadProblem.svelte';

  const { queues, listed }: { queues: readonly QueueAddress[]; listed?: JobState } = $props();

  const columns = ['Queue', 'Waiting', 'Delayed', 'Running', 'Failed', 'Workers', 'Oldest due job'];
  const [cluster, router, store] = [useCluster(), useRouter(), useLiveStore()];
  const rows = liveRows(
    () => queues,
    () => store.logRevision,
  );
  // After a new log entry, the oldest job may be gone. So its age grows only until then.
  const readRevision = $derived(rows.answer && untrack(() => store.logRevision));
  const now = $derived(store.logRevision === readRevision ? cluster.present.at : rows.answer?.at);
</script>

{#if rows.problem}<ReadProblem problem={rows.problem} />{/if}
<table class="rows" aria-label="Queues">
  <thead>
    <tr>
      {#each columns as column (column)}<th scope="col">{column}</th>{/each}
    </tr>
  </thead>
  <tbody>
    {#each rows.answer?.value ?? [] as row (JSON.stringify([row.kind, row.prefix, row.name]))}
      {@const dueMs = dueForMs(row, now)}
      {@const params = { ...router.params, under: row.prefix, queue: row.name }}
      <tr>
        <th scope="row" class="mono">
          <span class="note">{row.prefix}</span>{row.name}
          {#if row.kind === 'bullmq'}<span class="eyebrow">BullMQ</span>{/if}
        </th>
        {#each jobStates as jobs (jobs)}
          <td class={{ problem: jobs === 'failed' && row.failed > 0 }}>
            {#if row.kind === 'bullmq'}{integer(row[jobs])}{:else}<a
                href={href('data', 'jobs', { ...params, jobs })}
                aria-label="{integer(row[jobs])} {jobs}"
                aria-current={jobs === listed}
              >
                {integer(row[jobs])}
              </a>{/if}
          </td>
        {/each}
        <td class={{ warning: row.workers === 0 }}>
          {row.workers === 0 ? 'No worker' : row.workers && count(row.workers, 'worker')}
        </td>
        <td>{dueMs === null ? '–' : duration(dueMs)}</td>
      </tr>
    {:else}
      <tr><td class="note" colspan={columns.length}>Reading…</td></tr>
    {/each}
  </tbody>
</table>

<style>
  /* No column moves when a number changes. */
  tr {
    display: grid;
    grid-template-columns: 2fr repeat(6, 1fr);
  }

  a {
    display: block;
    min-height: 1.5rem;
  }

  td:has([aria-current='true']) {
    box-shadow: inset 0 -2px 0 var(--ink);
  }

  @media (max-width: 50rem) {
    tr {
      grid-template-columns: repeat(4, 1fr);
    }

    th:first-child {
      grid-column: 1 / -1;
    }

    tr > :nth-child(n + 6) {
      grid-column: span 2;
    }
  }
</style>
