<script lang="ts">
  import { usePlayground } from '../page/context.js';
  import { course } from './catalogue.js';
  import { rules } from './figure-2.js';
  import { presenterKeys } from './presenter-keys.js';
  import Prose from './Prose.svelte';

  /** The links load the page anew, so that the browser's Back button returns here. */
  const playground = usePlayground();

  const onkeydown = presenterKeys({
    back: () => playground.openLesson(course.at(-1)?.id ?? '', Infinity),
  });
</script>

<svelte:window {onkeydown} />

<div class="rules">
  {#each Object.entries(rules) as [heading, byLesson] (heading)}
    <div>
      <h3 translate="yes">{heading}</h3>
      {#each Object.entries(byLesson) as [id, text] (id)}
        <p>
          <Prose {text} />
          <a href="?lesson={id}">Lesson&nbsp;{course.findIndex((one) => one.id === id) + 1}</a>
        </p>
      {/each}
    </div>
  {/each}
</div>

<style>
  .rules {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 28rem), 1fr));
    gap: 0 var(--space-5);
    font-size: var(--text-l);
  }

  h3,
  p {
    margin-block: var(--space-2);
    font-size: inherit;
  }

  a {
    color: var(--ink-soft);
  }
</style>
