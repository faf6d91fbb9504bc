<script lang="ts">
  import { isFinished } from '../lessons/finished.js';
  import ListLink from '../lessons/ListLink.svelte';
  import { usePlayground } from '../page/context.js';
  import { puzzles } from './catalogue.js';

  const playground = usePlayground();
</script>

{#each puzzles as { id, title }, position (id)}
  <ListLink
    href="?puzzle={id}"
    open={() => playground.openPuzzle(id)}
    number={position + 1}
    {title}
    isFinished={isFinished(`puzzle.${id}`)}
  />
{/each}
