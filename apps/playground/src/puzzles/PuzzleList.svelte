<script lang="ts">
  import { isFinished } from '../lessons/finished.js';
  import ListLink from '../lessons/ListLink.svelte';
  import { usePlayground } from '../page/context.js';
  import { drawId, puzzles } from './catalogue.js';
  import { successors } from './retired-puzzles.js';

  const playground = usePlayground();
</script>

{#each puzzles as puzzle, position (puzzle.id)}
  {const retired = $derived(
    [...successors.keys()].filter((id) => successors.get(id) === puzzle.id),
  )}
  <ListLink
    href="?puzzle={puzzle.id}"
    open={() => playground.openPuzzle(drawId(puzzle))}
    number={position + 1}
    title={puzzle.title}
    isFinished={[puzzle.id, ...retired].some((id) => isFinished(`puzzle.${id}`))}
  />
{/each}
