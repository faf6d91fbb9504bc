<script lang="ts">
  import { onDestroy, type Snippet } from 'svelte';
  import Dialog from '../../../ui/Dialog.svelte';
  import type { Job } from '../state/job.svelte.js';
  import type { Source } from '../state/kv-api.js';
  import { useLiveStore } from '../state/live-store.svelte.js';
  import { placeName } from '../../../text/cluster.js';
  import { failureText } from '../../../text/failure.js';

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
  const leave = $derived(job.isRunning ? job.stop : onclose);
  onDestroy(() => job.stop());

  function onsubmit(event: SubmitEvent): void {
    event.preventDefault();
    if (start.isPossible && store.source) void start.run(store.source).then(store.refresh);
  }
</script>

<!-- Esc stops a running job. The dialog then opens again, to say how far the job came. -->
{#key job.isRunning}
  <Dialog {title} onclose={leave}>
    <form {onsubmit} data-state={job.state}>
      {#if job.state === 'ready'}
        {@render children()}
      {:else}
        {#if job.isRunning && total}<progress max={total} value={job.progress} aria-label={title}
          ></progress>{/if}
        <!-- A job that has done a part of its work has not failed as a whole. -->
        {const heading = $derived(
          job.problem && job.progress > 0 ? states.stopped : states[job.state],
        )}
        <p role="status"><b>{heading}</b> {describe(job.progress)}</p>
        {#if job.problem}<p class="problem" role="alert">
            {job.problem.code === 'quota-exceeded'
              ? `${placeName(job.problem.prefix)} is full. Free some space, and run this again.`
              : `The request that failed: ${failureText(job.problem)}`}
          </p>{/if}
      {/if}
      <footer class="buttons">
        <button type="button" class="button" onclick={leave}>
          {job.state === 'ready' ? 'Cancel' : job.isRunning ? 'Stop' : 'OK'}
        </button>
        {#if job.state === 'ready'}<button
            class={['button', start.loses ? 'danger' : 'primary']}
            disabled={!start.isPossible}
          >
            {start.label}
          </button>{/if}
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
