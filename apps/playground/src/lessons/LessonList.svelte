<script lang="ts">
  import { usePlayground } from '../page/context.js';
  import { course, partsOf } from './catalogue.js';
  import { rulesId, rulesTitle } from './figure-2.js';
  import { isFinished } from './finished.js';
  import ListLink from './ListLink.svelte';

  const playground = usePlayground();
</script>

{#if playground.lesson}<p role="alert">There is no lesson “{playground.lesson}”.</p>{/if}
<p class="intro">
  Each takes about two minutes. Time stops where Raft decides, and you predict the result. Right
  answers earn a ✓. The keys → and ← move through the steps, without answering.
</p>
<ol>
  {#each course as lesson, position (lesson.id)}
    <li>
      <ListLink
        href="?lesson={lesson.id}"
        open={() => playground.openLesson(lesson.id)}
        number={position + 1}
        title={lesson.title}
        isFinished={partsOf(lesson).every(({ id }) => isFinished(id))}
      />
    </li>
  {/each}
</ol>
<ListLink href="?lesson={rulesId}" open={() => playground.openLesson(rulesId)} title={rulesTitle} />

<style>
  p {
    overflow-wrap: anywhere;
  }

  .intro {
    color: var(--ink-soft);
  }
</style>
