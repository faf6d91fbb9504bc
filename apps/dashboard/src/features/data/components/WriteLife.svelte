<script lang="ts">
  import WhyLink from '../../why/WhyLink.svelte';
  import { latency } from '../../../i18n/notation.js';
  import { type FollowedWrite, lifeOf } from '../logic/life.js';
  import { useCluster, useI18n } from '../../../state/context.js';

  interface Props {
    write: FollowedWrite;
    /** Whether the request failed. Steps that are unknown then may stay unknown. */
    failed?: boolean;
  }
  /** Requested → accepted → committed → applied on k of n nodes. Each step appears only when it has been reported. */
  const { write, failed = false }: Props = $props();

  const cluster = useCluster();
  const i18n = useI18n();
  const words = $derived(i18n.t.write);
  const members = $derived(cluster.view.configuration.members.map(({ id }) => id));
  const life = $derived(lifeOf(cluster.history, write, members, cluster.view.at));
  /** A write that takes longer than this gets a link to the explanation, ms. */
  const patientMs = 1_500;
  const stuck = $derived(
    life.accepted !== null &&
      life.committedAt === null &&
      cluster.view.at - life.accepted.at > patientMs,
  );
  const all = $derived([
    { step: 'requested', says: words.requested, at: write.askedAt, done: true },
    {
      step: 'accepted',
      says: life.accepted ? words.accepted(life.accepted) : words.toAccept,
      at: life.accepted?.at,
      done: life.accepted !== null,
    },
    {
      step: 'committed',
      says: life.committedAt === null ? words.toCommit : words.committed,
      at: life.committedAt,
      done: life.committedAt !== null,
    },
    {
      step: 'applied',
      says: words.applied(life.applied.length, members.length),
      at: life.applied.at(-1)?.at,
      done: life.applied.length > 0 && life.applied.length >= members.length,
    },
  ]);
  /** For a refused write, leave out the later steps. */
  const steps = $derived(failed && life.accepted === null ? all.slice(0, 1) : all);
</script>

<ol aria-label={words.title} class={{ failed }}>
  {#each steps as { step, says, at, done } (step)}
    <li data-step={step} data-done={done} class={{ done, begun: at !== undefined && at !== null }}>
      <svg width="9" height="9" viewBox="-5 -5 10 10" aria-hidden="true"><circle r="3.6" /></svg>
      <span>{says}</span>
      {#if at && step !== 'requested'}
        <small>+{latency(Math.max(0, at - write.askedAt))}</small>
      {/if}
    </li>
  {/each}
  {#if stuck && life.accepted}
    <li><WhyLink question={{ kind: 'pending', index: life.accepted.index }} short /></li>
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
