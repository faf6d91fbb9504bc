<script lang="ts">
  import CallCard from './board/CallCard.svelte';
  import type { Outcome } from './sandbox/outcome.js';
  import type { Workbench } from './workbench.svelte.js';

  const { bench }: { bench: Workbench } = $props();

  const titles = {
    unsafe: 'Unsafe',
    'no-progress': 'Makes no progress',
    differs: 'Differs from figure 2',
    agrees: 'Agrees with figure 2',
    error: 'Error in the code',
  };

  const { outcome, link, isEdited } = $derived(bench);

  function explanation({ verdict, runs, isEarlierRun, problem }: Outcome): string {
    if (problem) {
      const { decision, line, message } = problem;
      return decision ? `In ${decision}${line ? `, line ${line}` : ''}: ${message}` : message;
    }
    const tried = runs === 1 ? '1 run was tried.' : `${runs.toLocaleString('en')} runs were tried.`;
    if (verdict === 'agrees') {
      return `${tried} Thousands of single calls with edge cases also agree. That is not a proof.`;
    }
    if (verdict === 'differs') {
      return `${tried} None failed, but the runs do not cover every case, so the code may still be unsafe or make no progress. This is the smallest call found whose result figure 2 does not permit:`;
    }
    return isEarlierRun
      ? `${tried} An earlier failing run still fails.`
      : `${tried} The board shows a counterexample, at the harmful call. Click Play to see what follows.`;
  }

  function placeFocus(box: HTMLElement): void {
    if (bench.focus === 'verdict') box.focus();
    else bench.focus?.focus();
  }
</script>

{#if outcome}
  {#key outcome}
    <div class={['box', outcome.verdict]} data-testid="verdict" tabindex="-1" {@attach placeFocus}>
      <h3 translate="yes">
        {outcome.hasNotStarted ? 'The check could not start' : titles[outcome.verdict]}
      </h3>
      <p translate="yes">{explanation(outcome)}</p>
      {#each new Set(outcome.warnings) as warning (warning)}
        <p><b>{warning}</b></p>
      {/each}
      {#if bench.hasJudgedOuterVariable}
        <p>
          <b>All nodes and all runs share a variable outside the function. Keep no state in it.</b>
        </p>
      {/if}
      {#if outcome.call}<CallCard call={outcome.call} isOpen />{/if}
      {#if outcome.call?.reason}<p translate="yes">{outcome.call.reason}</p>{/if}
      {#if outcome.verdict === 'differs'}
        <p>
          <button
            type="button"
            class="button"
            aria-disabled={bench.progress !== null}
            onclick={() => bench.searchLonger()}
          >
            Search longer with a new seed
          </button>
        </p>
      {/if}
      {#if isEdited}
        <p><b>The code has changed since this check.</b></p>
      {/if}
    </div>
  {/key}
{:else if link?.verdict ?? link?.run}
  <div class="box">
    <h3>Not checked on this page</h3>
    <p>
      {#if link.verdict}The link says: “{titles[link.verdict]}”.{/if}
      {#if link.run}
        The board replays the link’s recorded results, which need not come from this code.
      {/if}
      Click Check to see for yourself.
    </p>
  </div>
{/if}

<style>
  .box {
    display: grid;
    gap: var(--space-1);
    margin-bottom: var(--space-3);
    padding: var(--space-3);
    border-left: 3px solid var(--tone, var(--control-line));
    border-radius: var(--radius-s);
    outline: none;
    background: var(--wash, var(--inset));
    overflow-wrap: anywhere;
  }

  h3 {
    color: var(--tone);
    font-size: var(--text-l);
  }

  .unsafe,
  .no-progress {
    --tone: var(--crit);
    --wash: var(--crit-wash);
  }

  .differs,
  .error {
    --tone: var(--warn);
    --wash: var(--warn-wash);
  }

  .agrees {
    --tone: var(--ok);
    --wash: var(--ok-wash);
  }
</style>
