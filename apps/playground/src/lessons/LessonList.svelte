<script lang="ts">
  import { usePlayground } from '../page/context.js';
  import { course, partsOf } from './catalogue.js';
  import { rulesId, rulesTitle } from './figure-2.js';
  import { isFinished } from './finished.js';

  const playground = usePlayground();

  /** With a modifier key, the browser opens the address elsewhere. */
  function open(event: MouseEvent, id: string): void {
    if (event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    playground.lesson = id;
  }
</script>

{#if playground.lesson}<p role="alert">There is no lesson “{playground.lesson}”.</p>{/if}
<p class="intro">
  Each takes about two minutes. Time stops where Raft decides, and you predict the result. Right
  answers earn a ✓. The keys → and ← move through the steps.
</p>
<ol>
  {#each course as lesson, position (lesson.id)}
    <li>
      <a href="?lesson={lesson.id}" onclick={(event) => open(event, lesson.id)}>
        <span class="number">{position + 1}</span>
        {lesson.title}
        {#if partsOf(lesson).every(({ id }) => isFinished(id))}
          <span class="finished" role="img" aria-label="finished">✓</span>
        {/if}
      </a>
    </li>
  {/each}
</ol>
<a href="?lesson={rulesId}" onclick={(event) => open(event, rulesId)}><span></span>{rulesTitle}</a>

<style>
  p {
    overflow-wrap: anywhere;
  }

  .intro,
  .number {
    color: var(--ink-soft);
  }

  a {
    display: grid;
    grid-template-columns: 1.5rem 1fr auto;
    padding: 0.21875rem var(--space-1);
    border-radius: var(--radius-s);
    color: inherit;
    text-decoration: none;
  }

  a:hover {
    background: var(--inset);
  }

  .finished {
    color: var(--ok);
    font-weight: 700;
  }
</style>
