<script lang="ts">
  import { MediaQuery } from 'svelte/reactivity';
  import { exerciseLink } from '../lab/exercises/related.js';
  import { markFinished } from '../lessons/finished.js';
  import Prose from '../lessons/Prose.svelte';
  import { usePlayground } from '../page/context.js';
  import { type Call, maxMoves } from './board.js';
  import { drawId, listedPuzzle, puzzles } from './catalogue.js';
  import Moves from './Moves.svelte';
  import { useSession } from './session.svelte.js';

  const playground = usePlayground();

  const session = useSession();
  const { puzzle } = session;
  const { board, attempt } = $derived(playground);
  const { decision, plannedMove, shownHints } = $derived(session);
  const listed = listedPuzzle(puzzle.id) ?? puzzle;
  const position = puzzles.indexOf(listed);
  const exercise = exerciseLink(listed.id, puzzle.lesson);
  const next = puzzles[position + 1];
  // The length of a solution would give the variant away.
  const best = $derived(
    puzzle.variants && !board?.isWon ? '' : `Best known: ${puzzle.solution.length}.`,
  );
  const phone = new MediaQuery('width <= 47rem');
  const isFolded = $derived(phone.current && session.turns.length > 0 && !attempt?.hasRule);

  $effect(() => {
    if (board?.isWon && session.isOwnMove) markFinished(`puzzle.${listed.id}`);
  });

  function callText({ type, node, value, state }: Call): string {
    if (type === 'read') {
      const result = state === 'confirmed' ? (value ?? 'no value') : state;
      return `Read at ${node}: ${state === 'unanswered' ? 'no result' : result}`;
    }
    const unknown = 'no response. For all its client knows, it may still commit';
    return `Write “${value}” at ${node}: ${state === 'unanswered' ? unknown : state.replace('confirmed', 'acknowledged')}`;
  }

  function focusTitle(title: HTMLElement): void {
    if (!session.hasUndone) title.focus({ preventScroll: true });
  }
</script>

{#snippet button(label: string, onclick: () => unknown)}
  <button type="button" class="button" {onclick}>{label}</button>
{/snippet}

<section aria-label="Puzzle" aria-busy={playground.replaying}>
  <h2 tabindex="-1" {@attach focusTitle}>Puzzle {position + 1}: <Prose text={puzzle.title} /></h2>
  <p hidden={isFolded}>
    <Prose
      text={
        attempt?.hasRule
          ? `The rule is on again, so no moves reach the goal. ${puzzle.without?.rule ?? ''}`
          : puzzle.situation
      }
    />
  </p>
  <p class={['goal', { small: isFolded }]}><Prose text="Goal: {puzzle.goal}" /></p>
  {#if board}
    <p class="row soft">
      <span data-testid="count">Moves: {board.count}. {best}</span>
      {#if !board.isWon}
        {#if plannedMove !== undefined}
          {@render button('Stop playing', () => session.stop())}
        {:else if shownHints < puzzle.hints.length}
          {@render button(`Hint ${shownHints + 1} of 2`, () => session.shownHints++)}
        {:else}
          {@render button('Play the solution', () => session.playSolution())}
        {/if}
      {/if}
    </p>
    {#if board.turns.length < (attempt?.moves.length ?? 0)}
      <p role="alert">
        Move {board.turns.length + 1} of this link is not possible, so it stops here.
      </p>
    {/if}
    <div class="hints" aria-live="polite">
      {#each board.isWon ? [] : puzzle.hints.slice(0, shownHints) as hint (hint)}
        <p class="box"><Prose text={hint} /></p>
      {/each}
    </div>
    {#if board.isWon || decision}
      <div class="box result" tabindex="-1" {@attach (result) => result.focus()}>
        {#if decision}
          <p><strong>Here the rule decides.</strong> Now no moves reach the goal.</p>
          <p>Without it: <Prose text={decision.withoutRule.story} /></p>
          <p>With it: <Prose text={decision.withRule.story} /></p>
        {:else}
          <p><strong>Solved in {board.count} moves.</strong> <Prose text={puzzle.remember} /></p>
          {#if puzzle.without}
            {@render button('Replay with the rule on', () => session.replayWithRule())}
          {/if}
        {/if}
        {#if next}
          {@render button(`Next: ${next.title}`, () => playground.openPuzzle(drawId(next)))}
        {/if}
      </div>
    {/if}
    {#if board.possible.length > 0}
      <Moves {board} />
    {:else if !board.isWon}
      <p role="alert">That was the last of {maxMoves} moves. Undo some, or start again.</p>
    {/if}
    {#if board.calls.length > 0}
      <ul class="soft" aria-label="Clients">
        {#each board.calls as call, at (at)}<li>{callText(call)}</li>{/each}
      </ul>
    {/if}
    {#if board.turns.length > 0}
      <details class="soft">
        <summary>Move history</summary>
        <p hidden={!isFolded}>At the start: <Prose text={puzzle.situation} /></p>
        <ol>
          {#each board.turns as { story }, at (at)}<li>{story}</li>{/each}
        </ol>
      </details>
    {/if}
    <p class="row">
      <a class="soft" href="?lesson={puzzle.lesson}">The lesson before this puzzle</a>
      <a class="soft" href={exercise.href}>{exercise.label}</a>
    </p>
  {/if}
</section>

<style>
  .hints,
  .box {
    display: grid;
    gap: var(--space-2);
  }

  section {
    display: flex;
    flex-direction: column;
    gap: var(--space-2);
    min-height: 0;
    font-size: 0.875rem;
  }

  section > :last-child {
    padding-bottom: var(--space-2);
  }

  .hints:not(:has(p)) {
    margin-top: calc(-1 * var(--space-2));
  }

  [tabindex='-1'] {
    outline: none;
  }

  .goal {
    font-size: var(--text-l);
    font-weight: 600;
  }

  .goal.small {
    font-size: inherit;
  }

  .row {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: var(--space-2);
  }

  .soft {
    color: var(--ink-soft);
  }

  .box {
    padding: var(--space-2) var(--space-3);
    border-radius: var(--radius-s);
    background: var(--inset);
  }

  .result {
    scroll-margin-bottom: var(--foot);
    border: 1px solid var(--ok);
  }

  .result .button {
    border-color: var(--control-line);
  }

  summary {
    padding-block: var(--space-1);
    cursor: pointer;
  }

  ol {
    padding-left: var(--space-5);
    list-style: decimal;
  }
</style>
