<script lang="ts">
  import { MessageCard } from '@quorate/dashboard/cluster-parts';
  import { replaceAddress } from '../page/address.js';
  import { usePlayground } from '../page/context.js';
  import { copyLink } from '../page/copy-link.js';
  import ProblemLine from '../page/ProblemLine.svelte';
  import { useSession } from './session.svelte.js';

  /** Takes the place of the time bar. It stays in sight, and says what the latest move has caused. */
  const playground = usePlayground();
  /** How long a move that plays by itself can be read. */
  const readingMs = 1_800;

  const session = useSession();
  const turnCount = $derived(session.turns.length);
  const plannedMove = $derived(session.plannedMove);
  const flight = $derived(playground.simulation?.opened);
  const opened = $derived(playground.board?.messages.find(({ id }) => id === flight?.id));
  /** Replaces the story until the next move. */
  let note = $state<string | null>(null);

  $effect(() => {
    if (plannedMove === undefined) return;
    const timer = setTimeout(() => playground.move(plannedMove), turnCount === 0 ? 0 : readingMs);
    return () => clearTimeout(timer);
  });

  // The address holds the moves, so that a reload loses nothing.
  $effect(() => {
    if (turnCount === 0) return;
    let isCurrent = true;
    note = null;
    void playground.link(0).then((link) => isCurrent && replaceAddress(link));
    return () => (isCurrent = false);
  });

  async function copy(): Promise<void> {
    note = await copyLink(await playground.link(0));
  }

  function keepFocus(undo: HTMLElement): void {
    if (session.hasUndone) undo.focus();
  }
</script>

{#snippet button(label: string, onclick: () => unknown)}
  <button type="button" class="button" {onclick}>{label}</button>
{/snippet}

{#if flight && opened}
  <MessageCard {flight} onclose={() => playground.simulation?.openMessage(null)}>
    {@render button('Deliver', () => session.move(opened.move))}
    {@render button('Drop', () => session.move(`drop ${opened.move}`))}
  </MessageCard>
{/if}
{#if playground.problem}<ProblemLine problem={playground.problem} />{/if}
<div class="bar">
  <p role="status">
    {note ?? session.turns.at(-1)?.story ?? 'Time stands still until you make a move.'}
  </p>
  <div>
    <button
      type="button"
      class="button"
      aria-disabled={turnCount === 0}
      data-repeats
      onclick={() => session.undo()}
      {@attach keepFocus}
    >
      Undo
    </button>
    {@render button('Start again', () => session.startAgain())}
    {@render button('Copy link', copy)}
    {@render button('All puzzles', () => session.leave())}
  </div>
</div>

<style>
  .bar,
  .bar div {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--space-2);
  }

  .bar {
    padding: var(--space-2) var(--space-4);
    border-top: 1px solid var(--line);
    background: var(--surface);
  }

  p {
    flex: 1 1 20rem;
    align-content: center;
    min-height: 2lh;
    max-height: 25dvh;
    overflow-y: auto;
    font-size: var(--text-l);
  }

  @media (width <= 47rem) {
    p {
      font-size: var(--text-m);
    }
  }
</style>
