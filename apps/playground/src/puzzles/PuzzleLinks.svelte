<script lang="ts">
  import { isFinished } from '../lessons/finished.js';
  import { usePlayground } from '../page/context.js';
  import { puzzles } from './catalogue.js';

  /** Links to the puzzles that need a lesson, or to all of them. */
  const { lesson }: { lesson?: string } = $props();
  const playground = usePlayground();

  /** With a modifier key, the browser opens the address elsewhere. */
  function open(event: MouseEvent, id: string): void {
    if (event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    playground.openPuzzle(id);
  }
</script>

{#each puzzles as { id, title, lesson: needed }, position (id)}
  {#if lesson === undefined || lesson === needed}
    <a href="?puzzle={id}" onclick={(event) => open(event, id)}>
      Puzzle {position + 1}: {title}
      {#if isFinished(`puzzle.${id}`)}<b role="img" aria-label="solved">✓</b>{/if}
    </a>
  {/if}
{/each}

<style>
  a {
    display: flex;
    justify-content: space-between;
    padding: 0.3125rem var(--space-1);
    border-radius: var(--radius-s);
    color: inherit;
  }

  a:hover {
    background: var(--inset);
  }

  b {
    color: var(--ok);
  }
</style>
