<script lang="ts" module>
  export const columns = ['Job', 'Data', 'Attempts', 'Status', 'Action'];
</script>

<script lang="ts">
  import { jsonOf, printable } from '@quorate/transfer';
  import { type ListedJob, ManagedQueue, type QueueAddress } from '@quorate/job-admin';
  import { action } from '../../../actions/action.js';
  import { problemOf } from '../../../api/failure.js';
  import { withClient } from '../../../api/request.js';
  import { failureText } from '../../../text/failure.js';
  import { duration } from '../../../text/notation.js';
  import ActionButton from '../../../ui/ActionButton.svelte';
  import { useLiveStore } from '../state/live-store.svelte.js';
  import { useWhyNot } from '../state/why-not.js';

  type Props = { queue: QueueAddress; job: ListedJob; namesQueue?: boolean };
  /** After a change, the row stays and shows the result. So no other job moves under the pointer. */
  const { queue, job, namesQueue = false }: Props = $props();

  const previewLength = 100;
  const retry = { change: 'retry', label: 'Retry', done: 'Queued again', loses: false } as const;
  const run = { change: 'run', label: 'Run now', done: 'Due now', loses: false } as const;
  const remove = { change: 'remove', label: 'Remove', done: 'Removed', loses: true } as const;
  const cancel = { change: 'cancel', label: 'Cancel', done: 'Cancelled', loses: true } as const;
  const offers = {
    waiting: [cancel],
    delayed: [run, cancel],
    running: [],
    failed: [retry, remove],
  };
  type Offer = (typeof offers)[ListedJob['state']][number];
  const store = useLiveStore();
  const whyNot = useWhyNot();
  const unavailable = $derived(whyNot(ManagedQueue.rootOf(queue)));
  const data = $derived(job.hasEnded ? '–' : jsonOf(job.data));
  let result = $state<string | null>(null);
  let failure = $state<string | null>(null);

  function statusOf({ state, attempts, worker, failedAt, dueAt, hasEnded }: ListedJob): string {
    if (hasEnded) return state === 'running' ? 'Just finished' : 'Just finished or removed';
    if (state === 'running') return worker ? `Runs on ${worker}` : 'Its worker is gone';
    const ms = (failedAt ?? dueAt ?? Date.now()) - Date.now();
    if (state === 'failed') return failedAt ? `Failed ${duration(-ms)} ago` : 'Failed';
    const verb = attempts > 0 ? 'Retrying: due' : 'Due';
    return `${verb} ${ms > 0 ? `in ${duration(ms)}` : `${duration(-ms)} ago`}`;
  }

  async function perform({ change, done }: Offer): Promise<void> {
    if (!store.source) return;
    [result, failure] = ['Sending…', null];
    try {
      const isDone = await withClient(store.source.address, (db) =>
        new ManagedQueue(db, queue).change(change, job),
      );
      result = isDone ? done : `Not changed: no longer ${job.state}`;
    } catch (error) {
      [result, failure] = [null, failureText(problemOf(error, 'change'))];
    }
  }

  function actionOf(offer: Offer) {
    const { label, loses } = offer;
    const [name, impact] = [`${label} ${job.id}`, 'Deletes the job. This cannot be undone.'];
    const dialog = { grade: 'dialog', name: 'Delete job', impact, whatIf: null, word: '' } as const;
    const facts = { id: name, name, label, loses, unavailable, confirm: loses ? dialog : null };
    return action({ ...facts, group: 'data', run: () => void perform(offer) });
  }
</script>

<tr>
  <th scope="row" class="mono">
    {printable(job.id)}
    {#if namesQueue}<p class="eyebrow">{job.state} in {queue.prefix}{queue.name}</p>{/if}
  </th>
  <td class="mono">
    {#if data.length <= previewLength}
      {data}
    {:else}
      <details>
        <summary>{data.slice(0, previewLength)}…</summary>
        {data}
      </details>
    {/if}
  </td>
  <td data-name="Attempts">{job.attempts}</td>
  <td style:min-width="16rem">
    {statusOf(job)}
    <p class="problem">{job.error}</p>
    {#if failure}<p class="warning" role="alert">{failure}</p>{/if}
  </td>
  <td>
    <div class="buttons" aria-live="polite">
      {#each result || job.hasEnded ? [] : offers[job.state] as offer (offer)}
        <ActionButton action={actionOf(offer)} />
      {/each}
      {result}
    </div>
  </td>
</tr>

<style>
  tr > * {
    min-width: 6rem;
    vertical-align: top;
  }

  td > div.buttons {
    align-items: start;
    width: 14rem;
    min-height: var(--control);
  }

  @media (max-width: 50rem) {
    tr {
      display: grid;
      padding-block: var(--space-2);
    }

    tr > * {
      padding-block: 2px;
    }

    td > div.buttons {
      min-height: 0;
    }
  }
</style>
