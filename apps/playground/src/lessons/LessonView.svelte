<script lang="ts">
  import { usePlayhead } from '@quorate/dashboard/parts';
  import { usePlayground } from '../page/context.js';
  import { type ScriptProgress, scriptSpeeds } from '../scripts/progress.js';
  import { lessonAfter } from './catalogue.js';
  import { markFinished } from './finished.js';
  import type { Prediction, Language, Lesson } from './lesson.js';
  import Prose from './Prose.svelte';
  import { panelWords } from './words.js';

  interface Props {
    lesson: Lesson;
    progress: ScriptProgress;
    language: Language;
  }

  const { lesson, progress, language }: Props = $props();
  const playground = usePlayground();
  const playhead = usePlayhead();
  const words = $derived(panelWords[language]);

  const [start, ...steps] = $derived(lesson.steps);
  /** undefined at the start. */
  const step = $derived(steps[progress.step - 1]);
  const next = $derived(steps[progress.step]);
  const stop = $derived(step ?? start);
  const isAtStop = $derived(progress.state === 'stopped' && playhead.isLive);
  const answers = $derived(step && 'answers' in step ? step.answers : []);
  const rightAnswer = $derived(answers.find(({ isRight }) => isRight));
  const following = $derived(lessonAfter(lesson));

  /** The visitor's prediction for each step. The time bar plays a step without a prediction. */
  const predictions = $state<Record<number, Prediction | undefined>>({});
  const prediction = $derived(predictions[progress.step]);
  let view = $state<HTMLElement>();

  function resetView(): void {
    // Buttons disappear with their step. From here, Tab leads to the next ones.
    view?.focus({ preventScroll: true });
    // On a phone, the visitor may have scrolled the ring out of sight.
    window.scrollTo({ top: 0 });
  }

  $effect(resetView);

  $effect(() => {
    if (isAtStop && next === undefined) markFinished(lesson.id);
  });

  function play(answer?: Prediction): void {
    predictions[progress.step + 1] = answer;
    playground.setSpeed(scriptSpeeds.slow);
    resetView();
  }

  function skip(): void {
    playground.skip();
    resetView();
  }
</script>

{#snippet primary(label: string, onclick: () => unknown)}
  <button type="button" class="button primary" {onclick}>{label}</button>
{/snippet}

<div
  class="view"
  tabindex="-1"
  aria-live="polite"
  data-stop={isAtStop ? progress.step : null}
  bind:this={view}
>
  {#if progress.state === 'left' || !playhead.isLive}
    <p>{playhead.isLive ? words.left : words.past}</p>
    {@render primary(words.resume, () => playground.openLesson(lesson.id, progress.step))}
  {:else if !isAtStop}
    {#if lesson.isBreakRaft}<p>{start.seen[language]}</p>
    {:else if step}<p class="prompt">
        {('question' in step ? step.question : step.button)[language]}
      </p>{/if}
    {#if prediction}<p>{words.predicted(prediction[language])}</p>{/if}
    <button type="button" class="button" onclick={skip}>{words.skip}</button>
  {:else}
    <p>
      {#if prediction?.isRight}
        <strong class="right">{words.right}</strong>
      {:else if prediction && rightAnswer}
        <strong class="wrong">{words.wrong(rightAnswer[language])}</strong>
      {/if}
      <Prose text={stop.seen[language]} />
    </p>
    {#if next === undefined}
      {@const { paper, thesis } = lesson.source}
      <p class="remember">
        <Prose text={lesson.remember[language]} />
        <cite>
          {#if paper}<a href="https://raft.github.io/raft.pdf">{words.paper} {paper}</a>{/if}
          {#if thesis}<a href="https://github.com/ongardie/dissertation">
              {words.thesis}
              {thesis}
            </a>{/if}
        </cite>
      </p>
      {#if lesson.isBreakRaft}
        {@render primary(
          following ? playground.words.replayRepaired : playground.words.breakAnother,
          () => playground.openLesson(following?.id ?? 'break-raft'),
        )}
      {:else}
        {@render primary(following ? words.next(following.title[language]) : words.all, () =>
          playground.openLesson(following?.id ?? ''),
        )}
      {/if}
    {:else if 'question' in next}
      <p class="prompt" id="lesson-question">{next.question[language]}</p>
      <div class="answers" role="group" aria-labelledby="lesson-question">
        {#each next.answers as answer (answer.en)}
          <button type="button" class="button" onclick={() => play(answer)}>
            {answer[language]}
          </button>
        {/each}
      </div>
    {:else}
      {@render primary(next.button[language], () => play())}
    {/if}
  {/if}
</div>

<style>
  .view {
    display: grid;
    gap: var(--space-2);
    outline: none;
  }

  @media (min-width: 60rem) {
    .view {
      gap: var(--space-3);
      font-size: 0.875rem;
    }
  }

  .prompt {
    font-weight: 600;
  }

  .right {
    color: var(--ok);
  }

  .wrong {
    color: var(--warn);
  }

  .button {
    min-height: 2.25rem;
    padding-block: var(--space-1);
    font-size: var(--text-m);
  }

  .answers {
    display: flex;
    flex-wrap: wrap;
    gap: var(--space-2);
  }

  .answers .button {
    flex: auto;
    border-color: var(--control-line);
  }

  .remember {
    padding: var(--space-2) var(--space-3);
    border-radius: var(--radius-s);
    background: var(--inset);
  }

  cite {
    display: flex;
    flex-wrap: wrap;
    column-gap: var(--space-3);
    font-size: var(--text-s);
    font-style: normal;
    line-height: 1.5rem;
  }

  a {
    color: var(--ink-soft);
  }
</style>
