<script lang="ts">
  import { earlierPuzzles } from '../legacy/earlier-puzzles.js';
  import { isFinished } from '../lessons/finished.js';
  import ListLink from '../lessons/ListLink.svelte';
  import { usePlayground } from '../page/context.js';
  import { drawId, puzzles } from './catalogue.js';

  const playground = usePlayground();
</script>

{#each puzzles as puzzle, position (puzzle.id)}
  {const earlier = $derived(earlierPuzzles.filter(({ successor }) => successor === puzzle.id))}
  <ListLink
    href="?puzzle={puzzle.id}"
    open={() => playground.openPuzzle(drawId(puzzle))}
    number={position + 1}
    title={puzzle.title}
    isFinished={[puzzle, ...earlier].some(({ id }) => isFinished(`puzzle.${id}`))}
  />
{/each}
