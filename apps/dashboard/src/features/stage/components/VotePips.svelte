<script lang="ts">
  import type { Ballot, VoteState } from '../../../history/timeline/ballot.js';
  import type { Side } from '../logic/ring-places.js';
  import { useI18n } from '../../../state/context.js';

  /** The votes of an election, drawn around the candidate. */
  interface Props {
    ballot: Ballot;
    radius: number;
    /** On which side of the node they stand. */
    side: Side;
  }
  const { ballot, radius, side }: Props = $props();

  const i18n = useI18n();
  const t = $derived(i18n.t.stage);
  const signs: Record<VoteState, string> = {
    granted: 'M-3 0-.8 2.4 3.2-2.4',
    refused: 'M-2.6-2.6 2.6 2.6M2.6-2.6-2.6 2.6',
    coming: 'M-2.6 0H2.6M.4-2.2 2.6 0 .4 2.2',
    open: '',
  };
  const granted = $derived(ballot.votes.filter(({ state }) => state === 'granted').length);

  const directions: Record<Side, number> = { above: -90, below: 90, left: 180, right: 0 };

  /** A fan between the node and its words. */
  function place(at: number): string {
    const angle = directions[side] + (at - (ballot.votes.length - 1) / 2) * 27;
    const [x, y] = [Math.cos, Math.sin].map((f) => f((angle * Math.PI) / 180) * radius);
    return `translate(${x} ${y})`;
  }
</script>

<g role="img" aria-label={t.ballot(ballot.preVote, granted, ballot.needed)}>
  {#each ballot.votes as { voter, state }, at (voter)}
    <g class={state} transform={place(at)}>
      <title>{voter}: {t.votes[state]}</title>
      <circle r="8.5" />
      <path d={signs[state]} />
    </g>
  {/each}
</g>

<style>
  circle {
    fill: var(--surface);
    stroke: var(--candidate);
    stroke-width: 1.5;
  }

  path {
    fill: none;
    stroke: var(--candidate);
    stroke-width: 1.8;
    stroke-linecap: round;
    stroke-linejoin: round;
  }

  .granted circle {
    fill: var(--candidate);
  }

  .granted path {
    stroke: var(--surface);
  }

  .refused circle,
  .open circle {
    stroke: var(--gone);
  }

  .refused path {
    stroke: var(--gone);
  }

  .open circle,
  .coming circle {
    stroke-dasharray: 3 2.5;
  }
</style>
