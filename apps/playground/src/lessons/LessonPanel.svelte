<script lang="ts">
  import { Icon, useI18n } from '@quorate/dashboard/parts';
  import { usePlayground } from '../page/context.js';
  import { findLesson, numberOf } from './catalogue.js';
  import LessonList from './LessonList.svelte';
  import LessonView from './LessonView.svelte';
  import StepMarks from './StepMarks.svelte';
  import { panelWords } from './words.js';

  const playground = usePlayground();
  const i18n = useI18n();
  const language = $derived(i18n.language);
  const words = $derived(panelWords[language]);
  const lesson = $derived(findLesson(playground.lesson));
  const number = $derived(lesson && numberOf(lesson));
  const { progress, script } = $derived(playground);
</script>

<section aria-label={words.lessons}>
  <header>
    <h2>{number ? `${number}. ` : ''}{lesson?.title[language] ?? words.lessons}</h2>
    <button
      type="button"
      class="button icon"
      aria-label={words.close}
      title={words.close}
      onclick={() => (playground.lesson = null)}
    >
      <Icon name="close" />
    </button>
  </header>
  {#if lesson === undefined}
    <LessonList {language} />
  {:else if progress !== null && script === lesson.id}
    <LessonView {lesson} {progress} {language} />
    <StepMarks
      count={lesson.steps.length}
      current={progress.step}
      {language}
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

  button {
    margin: calc(-1 * var(--space-1));
  }
</style>
