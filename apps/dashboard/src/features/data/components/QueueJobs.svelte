<script lang="ts">
  import {
    type JobState,
    type ListedJob,
    ManagedQueue,
    type QueueAddress,
  } from '@quorate/job-admin';
  import { withClient } from '../../../api/request.js';
  import { useCluster } from '../../../state/context.js';
  import { integer } from '../../../text/notation.js';
  import { count } from '../../../text/phrases.js';
  import { Job } from '../state/job.svelte.js';
  import type { Source } from '../state/kv-api.js';
  import { changeFailedJobs } from '../state/transfers.js';
  import { useWhyNot } from '../state/why-not.js';
  import JobDialog from './JobDialog.svelte';
  import PagedTable from './PagedTable.svelte';
  import QueueJob, { columns } from './QueueJob.svelte';

  const { queue, listed }: { queue: QueueAddress; listed: JobState } = $props();

  const changes = [
    { change: 'retry', label: 'Retry all', done: 'retried', effect: 'gets all its attempts again' },
    { change: 'remove', label: 'Remove all', done: 'removed', effect: 'is deleted permanently' },
  ] as const;
  const cluster = useCluster();
  const whyNot = useWhyNot();
  const unavailable = $derived(whyNot(ManagedQueue.rootOf(queue)));
  let asked = $state.raw<((typeof changes)[number] & { job: Job }) | null>(null);
  let refreshes = $state(0);
  let total = $state(0);

  function read({ address, consistency }: Source, after: string) {
    return withClient(address, (db) =>
      new ManagedQueue(db, queue).page(listed, after, { consistency }),
    );
  }
</script>

<div class="buttons">
  <h2 style:margin-right="auto">The {listed} jobs</h2>
  <button type="button" class="button" onclick={() => refreshes++}>Refresh</button>
  {#each listed === 'failed' ? changes : [] as one (one)}
    {const onclick = $derived(() => (asked = { ...one, job: new Job() }))}
    <button type="button" class="button" disabled={!!unavailable} {onclick}>{one.label}…</button>
  {/each}
</div>
{#key refreshes}
  <PagedTable
    name="Jobs"
    {columns}
    {read}
    isLive={false}
    idOf={({ cursor }: ListedJob) => cursor}
    empty="No {listed} jobs were found."
  >
    {#snippet row(job: ListedJob)}<QueueJob {queue} {job} />{/snippet}
  </PagedTable>
{/key}
<p class="note">This list stays as it is until you refresh it. {unavailable}</p>

{#if asked}
  {const { change, label, done, effect, job } = $derived(asked)}
  {const run = $derived((source: Source) =>
    job.run(
      changeFailedJobs(source, cluster, queue, change, (failed) => (total = failed)),
      'change',
    ),
  )}
  <JobDialog
    title="{label} failed jobs"
    {job}
    {total}
    describe={(jobs: number) =>
      `${jobs < total ? `${integer(jobs)} of ` : ''}${count(Math.max(jobs, total), 'job')} ${done}.`
    }
    start={{ label, isPossible: !unavailable, loses: change === 'remove', run }}
    onclose={() => ([asked, total, refreshes] = [null, 0, refreshes + 1])}
  >
    <p>Each job of {queue.prefix}{queue.name} that has failed until now {effect}.</p>
  </JobDialog>
{/if}
