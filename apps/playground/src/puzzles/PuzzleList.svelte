<script lang="ts">
  import { isFinished } from '../lessons/finished.js';
  import ListLink from '../lessons/ListLink.svelte';
  import { usePlayground } from '../page/context.js';
  import { drawId, puzzles } from './catalogue.js';
  import { retiredPuzzles } from './retired-puzzles.js';

  const playground = usePlayground();
</script>

{#each puzzles as puzzle, position (puzzle.id)}
  {const retired = $derived(retiredPuzzles.filter(({ successor }) => successor === puzzle.id))}
  <ListLink
    href="?puzzle={puzzle.id}"
    open={() => playground.openPuzzle(drawId(puzzle))}
    number={position + 1}
    title={puzzle.title}
    isFinished={[puzzle, ...retired].some(({ id }) => isFinished(`puzzle.${id}`))}
  />
{/each}
