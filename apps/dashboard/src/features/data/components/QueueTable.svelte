<script lang="ts">
  import { untrack } from 'svelte';
  import {
    dueForMs,
    type JobState,
    jobStates,
    type QueueAddress,
    type QueueRow,
  } from '@quorate/job-admin';
  import { useCluster, useRouter } from '../../../state/context.js';
  import { href } from '../../../state/route.js';
  import { count } from '../../../text/phrases.js';
  import { duration, integer } from '../../../text/notation.js';
  import { useLiveStore } from '../state/live-store.svelte.js';
  import { isLate, liveRows } from '../state/queues.js';
  import ReadProblem from './ReadProblem.svelte';

  type Props = { queues: readonly QueueAddress[]; listed?: JobState | undefined };
  const { queues, listed }: Props = $props();

  const columns = ['Queue', 'Waiting', 'Delayed', 'Running', 'Failed', 'Workers', 'Oldest due job'];
  const [cluster, router, store] = [useCluster(), useRouter(), useLiveStore()];
  const rows = liveRows(
    () => queues,
    () => store.logRevision,
  );
  // After a new log entry, the oldest job may be gone. So its age grows only until then.
  const readRevision = $derived(rows.answer && untrack(() => store.logRevision));
  const readAt = $derived(rows.answer?.at ?? 0);
  const now = $derived(store.logRevision === readRevision ? cluster.present.at : readAt);
  const isOld = $derived(rows.problem !== null || !cluster.present.leadership.confirmed);

  function workersOf({ isPaused, workers }: QueueRow): string {
    if (isPaused) return 'Paused';
    if (workers === null) return 'unknown';
    return workers === 0 ? 'No worker' : count(workers, 'worker');
  }

  function ageOf(row: QueueRow): string {
    const dueMs = dueForMs(row, now);
    if (isOld) return 'unknown';
    return dueMs === null ? '–' : `${duration(dueMs)}${isLate(row, now) ? ', late' : ''}`;
  }
</script>

{#if rows.problem}<ReadProblem problem={rows.problem} />{/if}
{#if isOld && rows.answer}
  <p class="warning">
    These are the last known counts, read {duration(cluster.present.at - readAt)} ago.
  </p>
{/if}
<table class={['rows', { old: isOld }]} aria-label="Queues">
  <thead>
    <tr>
      {#each columns as column (column)}<th scope="col">{column}</th>{/each}
    </tr>
  </thead>
  <tbody>
    {#each rows.answer?.value ?? [] as row (JSON.stringify([row.kind, row.prefix, row.name]))}
      {const params = $derived({ ...router.params, under: row.prefix, queue: row.name, job: '' })}
      <tr>
        <th scope="row" class="mono">
          <span class="note">{row.prefix}</span>{row.name}
          {#if row.kind === 'bullmq'}<span class="eyebrow">BullMQ</span>{/if}
        </th>
        {#each jobStates as jobs, at (jobs)}
          <td data-name={columns[at + 1]} class={{ problem: jobs === 'failed' && row.failed > 0 }}>
            {#if row.kind === 'bullmq'}
              {integer(row[jobs])}
            {:else}
              <a
                href={href('data', 'jobs', { ...params, jobs })}
                aria-label="{integer(row[jobs])} {jobs}"
                aria-current={jobs === listed}
              >
                {integer(row[jobs])}
              </a>
            {/if}
          </td>
        {/each}
        <td data-name={columns[5]} class={{ warning: row.isPaused ?? row.workers === 0 }}>
          {workersOf(row)}
        </td>
        <td data-name={columns[6]} class={{ warning: isLate(row, now) }}>{ageOf(row)}</td>
      </tr>
    {:else}
      <tr>
        <td class="note" colspan={columns.length}>Reading…</td>
      </tr>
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

  .old td {
    color: var(--ink-faint);
    font-style: italic;
  }

  @media (max-width: 50rem) {
    tr > * {
      padding-block: var(--space-1);
    }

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
