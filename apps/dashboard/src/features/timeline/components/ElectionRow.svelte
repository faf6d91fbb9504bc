<script lang="ts">
  import { termStyle } from '../../../ui/palette.js';
  import { type Election, isGranted, type Vote } from '../../../history/timeline/elections.js';
  import { latency } from '../../../text/notation.js';
  import TimeLink from '../../events/TimeLink.svelte';
  import { timelineWords } from '../words.js';
  import { eventWords } from '../../events/words.js';

  /** An election, and how often it was repeated. Opened, it shows every vote with its reason. */
  const { election, times }: { election: Election; times: number } = $props();

  let open = $state(false);

  const last = $derived(election.rounds.at(-1));
  const granted = $derived(last?.votes.filter(isGranted).length ?? 0);
  const cause = $derived(
    new Map(Object.entries(timelineWords.elections.causes)).get(election.cause ?? '') ??
      timelineWords.elections.causes.unknown,
  );

  function answerOf({ refusal, counted }: Vote): string {
    const answer =
      refusal === null ? 'granted' : `refused: ${eventWords.refusals[refusal] ?? refusal}`;
    return counted ? answer : `${answer} (too late, or never arrived)`;
  }
</script>

<tbody>
  <tr>
    <td>
      <button
        type="button"
        class="button"
        aria-expanded={open}
        aria-label="Votes for {election.candidate} in term {election.term}"
        onclick={() => (open = !open)}
      >
        {open ? '▾' : '▸'}
      </button>
      <TimeLink t={election.t} />
    </td>
    <td>
      <i style:background={last?.preVote ? null : termStyle(election.term)}></i>{last?.preVote
        ? `pre-vote for ${election.term}`
        : election.term}
    </td>
    <td class="mono">{election.candidate}</td>
    <td class={election.outcome}>
      {timelineWords.elections.outcomes[election.outcome]}{times > 1 ? ` ×${times}` : ''}
    </td>
    <td class="cause">{cause(election.lastLeader)}</td>
    <td>{last ? timelineWords.elections.tally(last.preVote, granted, last.votesNeeded) : '–'}</td>
    <td>{election.until === null ? '–' : latency(election.until - election.t)}</td>
  </tr>
  {#if open}
    <tr>
      <td colspan="7">
        {#each election.rounds as round, at (at)}
          <h3>{timelineWords.elections.round(round.preVote, round.term)}</h3>
          <ul>
            {#each round.votes as vote (vote.voter)}
              <li class={{ granted: isGranted(vote) }}>
                <b class="mono">{vote.voter}</b>
                {answerOf(vote)}
                <span class="mono">+{(vote.t - round.t).toFixed(1)} ms</span>
              </li>
            {:else}
              <li>No answers.</li>
            {/each}
          </ul>
        {/each}
      </td>
    </tr>
  {/if}
</tbody>

<style>
  td {
    padding: var(--space-1) var(--space-3) var(--space-1) 0;
    border-bottom: 1px solid var(--line);
    white-space: nowrap;
  }

  .cause {
    min-width: 7rem;
    white-space: normal;
  }

  .button {
    min-width: 1.5rem;
    min-height: 1.5rem;
    padding: 0;
    border-color: transparent;
    background: none;
  }

  i {
    display: inline-block;
    width: 4px;
    height: 0.875rem;
    margin-right: 0.375rem;
    border-radius: 1px;
    vertical-align: -0.125rem;
  }

  .won {
    font-weight: 650;
  }

  .lost,
  .undecided {
    color: var(--ink-soft);
  }

  h3 {
    margin: var(--space-1) 0 0 2rem;
    font-size: var(--text-s);
    font-weight: 600;
  }

  ul {
    margin: 0 0 var(--space-2) 2rem;
    color: var(--ink-soft);
    font-size: var(--text-s);
  }

  li::before {
    content: '−';
    display: inline-block;
    width: 1rem;
    color: var(--ink-faint);
  }

  li.granted::before {
    content: '✓';
    color: var(--ok);
  }

  span {
    color: var(--ink-faint);
  }
</style>
