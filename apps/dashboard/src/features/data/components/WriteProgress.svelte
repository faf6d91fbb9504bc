<script lang="ts">
  import WhyLink from '../../why/WhyLink.svelte';
  import { latency } from '../../../text/notation.js';
  import { type FollowedWrite, progressOf } from '../logic/write-progress.js';
  import { useCluster } from '../../../state/context.js';
  import { writeWords } from '../write-words.js';

  interface Props {
    write: FollowedWrite;
    /** Whether the request failed. Steps that are unknown then may stay unknown. */
    failed?: boolean;
    /** Leaves out the times, and the steps that a later one implies. */
    isCompact?: boolean;
  }
  /** Requested → accepted → committed → applied on k of n nodes. Each step appears only when it has been reported. */
  const { write, failed = false, isCompact = false }: Props = $props();

  const cluster = useCluster();
  const members = $derived(cluster.view.configuration.members.map(({ id }) => id));
  const progress = $derived(progressOf(cluster.history, write, members, cluster.view.at));
  /** A member that joins or returns later applies the write, too. */
  const applied = $derived.by(() => {
    const { accepted, committedAt } = progress;
    if (accepted === null || committedAt === null) return 0;
    const hasApplied = (id: string) =>
      progress.applied.some(({ node }) => node === id) ||
      cluster.view.nodes.some(
        (node) => node.id === id && (node.status?.appliedIndex ?? 0) >= accepted.index,
      );
    return members.filter(hasApplied).length;
  });
  /** A write that takes longer than this gets a link to the explanation, ms. */
  const patientMs = 1_500;
  const stuck = $derived(
    progress.accepted !== null &&
      progress.committedAt === null &&
      cluster.view.at - progress.accepted.at > patientMs,
  );
  const all = $derived([
    { step: 'requested', text: 'requested', at: write.sentAt, done: true },
    {
      step: 'accepted',
      text: progress.accepted ? writeWords.accepted(progress.accepted) : 'not in the log yet',
      at: progress.accepted?.at,
      done: progress.accepted !== null,
    },
    {
      step: 'committed',
      text: progress.committedAt === null ? 'not committed yet' : 'committed',
      at: progress.committedAt,
      done: progress.committedAt !== null,
    },
    {
      step: 'applied',
      text: `applied on ${applied} of ${members.length}`,
      at: applied === progress.applied.length ? progress.applied.at(-1)?.at : null,
      done: applied > 0 && applied >= members.length,
    },
  ]);
  const implied = $derived(['requested', progress.committedAt === null ? 'applied' : 'committed']);
  /** For a refused write, leave out the later steps. */
  const steps = $derived(
    failed && progress.accepted === null
      ? all.slice(0, 1)
      : all.filter(({ step }) => !isCompact || !implied.includes(step)),
  );
</script>

<ol aria-label="Progress of this write" class={{ failed }}>
  {#each steps as { step, text, at, done } (step)}
    <li data-step={step} data-done={done} class={{ done, begun: done || typeof at === 'number' }}>
      <svg width="9" height="9" viewBox="-5 -5 10 10" aria-hidden="true"><circle r="3.6" /></svg>
      <span>{text}</span>
      {#if at && !isCompact && step !== 'requested'}
        <small>+{latency(Math.max(0, at - write.sentAt))}</small>
      {/if}
    </li>
  {/each}
  {#if stuck && progress.accepted}
    <li><WhyLink question={{ kind: 'pending', index: progress.accepted.index }} short /></li>
  {/if}
</ol>

<style>
  ol {
    display: flex;
    flex-wrap: wrap;
    gap: 0 var(--space-4);
    font-size: var(--text-s);
  }

  li {
    display: inline-flex;
    align-items: center;
    gap: 0.375rem;
    min-height: 1.375rem;
    color: var(--ink-faint);
  }

  .begun {
    color: var(--ink);
  }

  circle {
    fill: none;
    stroke: var(--control-line);
    stroke-width: 1.6;
    stroke-dasharray: 2 1.8;
  }

  .done circle {
    fill: var(--ok);
    stroke: var(--ok);
    stroke-dasharray: none;
  }

  .failed li:not(.done) circle {
    stroke: var(--crit);
  }

  small {
    color: var(--ink-faint);
    font-size: inherit;
  }
</style>
