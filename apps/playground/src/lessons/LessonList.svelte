<script lang="ts">
  import { usePlayground } from '../page/context.js';
  import { chapters, course, partsOf } from './catalogue.js';
  import { rulesId, rulesTitle } from './figure-2.js';
  import { isFinished } from './finished.js';
  import type { Lesson } from './lesson.js';
  import ListLink from './ListLink.svelte';

  const playground = usePlayground();

  const isDone = (lesson: Lesson) => partsOf(lesson).every(({ id }) => isFinished(id));
  const next = course.find((lesson) => !isDone(lesson));
</script>

{#if playground.lesson}<p role="alert">There is no lesson “{playground.lesson}”.</p>{/if}
<div class="intro">
  <p translate="yes">Each takes about two minutes. Predict what Raft will do.</p>
  {#if next}
    <button type="button" class="button primary" onclick={() => playground.openLesson(next.id)}>
      Start lesson {course.indexOf(next) + 1}
    </button>
  {/if}
</div>
<div>
  {#each Object.entries(chapters) as [heading, lessons] (heading)}
    <h3 translate="yes">{heading}</h3>
    <ol>
      {#each lessons as lesson (lesson.id)}
        <li>
          <ListLink
            href="?lesson={lesson.id}"
            open={() => playground.openLesson(lesson.id)}
            number={course.indexOf(lesson) + 1}
            title={lesson.title}
            isFinished={isDone(lesson)}
          />
        </li>
      {/each}
    </ol>
  {/each}
  <ListLink
    href="?lesson={rulesId}"
    open={() => playground.openLesson(rulesId)}
    title={rulesTitle}
  />
</div>

<style>
  p {
    overflow-wrap: anywhere;
  }

  .intro {
    display: grid;
    grid-template-columns: 1fr max-content;
    align-items: center;
    gap: var(--space-2);
    color: var(--ink-soft);
  }

  h3 {
    font-size: var(--text-m);
  }

  ol {
    margin-bottom: var(--space-1);
  }
</style>
