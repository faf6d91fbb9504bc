<script lang="ts">
  import { onDestroy, type Snippet } from 'svelte';
  import type { Problem } from '../../../api/failure.js';
  import { useNotices, useRouter } from '../../../state/context.js';
  import Dialog from '../../../ui/Dialog.svelte';
  import type { Job } from '../state/job.svelte.js';
  import type { Source } from '../state/kv-api.js';
  import { useLiveStore } from '../state/live-store.svelte.js';
  import { placeName } from '../../../text/cluster.js';
  import { causeText, failureText } from '../../../text/failure.js';

  interface Props {
    readonly title: string;
    readonly job: Job;
    /** The progress at the end, if it is known. */
    readonly total?: number;
    readonly describe: (progress: number) => string;
    readonly start: {
      readonly label: string;
      readonly isPossible: boolean;
      readonly loses?: boolean;
      readonly run: (source: Source) => Promise<void>;
    };
    readonly onclose: () => void;
    readonly children: Snippet;
  }
  /** Says what a job will do, and then shows its progress and its end. */
  const { title, job, total, describe, start, onclose, children }: Props = $props();

  const states = { running: 'Working…', done: 'Done.', stopped: 'Stopped.', failed: 'Failed.' };
  const store = useLiveStore();
  const leave = $derived(job.isRunning ? job.stop : close);
  const notices = useNotices();
  const router = useRouter();
  /** Settles when the job's last request has ended. */
  let running: Promise<void> | undefined;
  /** Whether leaving the page has stopped the job, so that the user may not see how it ended. */
  let isAbandoned = false;

  $effect(() => (job.isRunning ? router.guard(askToLeave) : undefined));

  onDestroy(() => {
    if (!job.isRunning && !isAbandoned) return;
    job.stop();
    const name = title;
    void running?.then(() => notices.add({ kind: 'interrupted', text: report(name) }));
  });

  const report = (name: string) =>
    `${name}: ${job.state === 'done' ? states.done : states.stopped} ${describe(job.progress)}`;

  function close(): void {
    isAbandoned = false;
    onclose();
  }

  function askToLeave(): boolean {
    isAbandoned = confirm(`${title}: ${describe(job.progress)} Stop here, and leave the page?`);
    if (isAbandoned) job.stop();
    return isAbandoned;
  }

  function onpagehide(): void {
    if (!job.isRunning) return;
    job.stop();
    const more = start.loses ? ' Its last request may have changed more.' : '';
    notices.keepForNextLoad(report(title) + more);
  }

  /** The request that failed may have done more than the job has counted. */
  const isInDoubt = $derived(job.problem?.asked === 'change' && job.problem.outcome === 'unknown');

  function explain(problem: Problem): string {
    if (problem.code === 'quota-exceeded') {
      return `${placeName(problem.prefix)} is full. Free some space, and run this again.`;
    }
    // “Nothing was changed” would be true only of the last request.
    const isPartial = problem.asked === 'change' && job.progress > 0 && !isInDoubt;
    return isPartial ? `${causeText(problem)} The changes so far remain.` : failureText(problem);
  }

  function onsubmit(event: SubmitEvent): void {
    event.preventDefault();
    if (start.isPossible && store.source) running = start.run(store.source).then(store.refresh);
  }
</script>

<svelte:window onbeforeunload={(event) => job.isRunning && event.preventDefault()} {onpagehide} />

<!-- Esc stops a running job. The dialog then opens again, to say how far the job came. -->
{#key job.isRunning}
  <Dialog {title} onclose={leave}>
    <form {onsubmit} data-state={job.state}>
      {#if job.state === 'ready'}
        {@render children()}
      {:else}
        {#if job.isRunning && total}
          <progress max={total} value={job.progress} aria-label={title}></progress>
        {/if}
        <p role="status">
          {#if isInDoubt}
            <b>The outcome is unknown.</b>
            {#if job.progress > 0}At least {describe(job.progress)}{/if}
          {:else}
            <!-- A job that has done a part of its work has not failed as a whole. -->
            <b>{job.problem && job.progress > 0 ? states.stopped : states[job.state]}</b>
            {describe(job.progress)}
          {/if}
        </p>
        {#if job.problem}<p class="problem" role="alert">{explain(job.problem)}</p>{/if}
      {/if}
      <footer class="buttons">
        <button type="button" class="button" onclick={leave}>
          {job.state === 'ready' ? 'Cancel' : job.isRunning ? 'Stop' : 'OK'}
        </button>
        {#if job.state === 'ready'}
          <button
            class={['button', start.loses ? 'danger' : 'primary']}
            disabled={!start.isPossible}
          >
            {start.label}
          </button>
        {/if}
      </footer>
    </form>
  </Dialog>
{/key}

<style>
  form {
    display: grid;
    gap: var(--space-3);
    overflow-wrap: anywhere;
  }

  progress {
    width: 100%;
    accent-color: var(--ink);
  }

  footer {
    justify-content: end;
  }
</style>
