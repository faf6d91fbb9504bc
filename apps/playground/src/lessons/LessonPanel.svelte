<script lang="ts">
  import { Icon } from '@quorate/dashboard/parts';
  import { usePlayground } from '../page/context.js';
  import { findLesson, numberOf } from './catalogue.js';
  import { rulesId, rulesTitle } from './figure-2.js';
  import LessonList from './LessonList.svelte';
  import LessonView from './LessonView.svelte';
  import Prose from './Prose.svelte';
  import Rules from './Rules.svelte';
  import StepMarks from './StepMarks.svelte';

  const playground = usePlayground();
  const lesson = $derived(findLesson(playground.lesson));
  const number = $derived(lesson && numberOf(lesson));
  const showsRules = $derived(playground.lesson === rulesId);
  const { progress, script } = $derived(playground);
</script>

<section aria-label="Lessons">
  <header>
    <h2>
      {number ? `${number}. ` : ''}<Prose
        text={lesson?.title ?? (showsRules ? rulesTitle : 'Lessons')}
      />
    </h2>
    <button
      type="button"
      class="button icon"
      aria-label="Close the lessons"
      title="Close the lessons"
      onclick={() => (playground.lesson = null)}
    >
      <Icon name="close" />
    </button>
  </header>
  {#if showsRules}
    <Rules />
  {:else if lesson === undefined}
    <LessonList />
  {:else if progress !== null && script === lesson.id}
    <LessonView {lesson} {progress} />
    <StepMarks
      count={lesson.steps.length}
      current={progress.step}
      open={(step) => playground.openLesson(lesson.id, step)}
    />
  {/if}
</section>

<style>
  section {
    display: grid;
    gap: var(--space-2);
  }

  header {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: var(--space-2);
  }

  @media (width >= 60rem) {
    h2 {
      font-size: 1.125rem;
    }
  }

  button {
    margin: calc(-1 * var(--space-1));
  }
</style>
