<script lang="ts">
  import { usePlayhead } from '@quorate/dashboard/parts';
  import { usePlayground } from '../page/context.js';
  import { type ScriptProgress, scriptSpeeds } from '../scripts/progress.js';
  import { lessonAfter } from './catalogue.js';
  import { markFinished } from './finished.js';
  import type { Lesson } from './lesson.js';
  import Prose from './Prose.svelte';

  interface Props {
    lesson: Lesson;
    progress: ScriptProgress;
  }

  const { lesson, progress }: Props = $props();
  const playground = usePlayground();
  const playhead = usePlayhead();

  const [start, ...steps] = $derived(lesson.steps);
  /** undefined at the start. */
  const step = $derived(steps[progress.step - 1]);
  const next = $derived(steps[progress.step]);
  const stop = $derived(step ?? start);
  const isAtStop = $derived(progress.state === 'stopped' && playhead.isLive);
  const rightAnswer = $derived(step && 'right' in step ? step.right : null);
  const following = $derived(lessonAfter(lesson));

  /** The visitor's prediction for each step. The time bar plays a step without a prediction. */
  const predictions = $state<Record<number, string | undefined>>({});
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

  function play(answer?: string): void {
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
    <p>
      {playhead.isLive
        ? 'The cluster is yours now: try what you like. The lesson waits.'
        : 'You are looking at an earlier moment. The lesson waits.'}
    </p>
    {@render primary('Back to the lesson', () => playground.openLesson(lesson.id, progress.step))}
  {:else if !isAtStop}
    {#if lesson.isBreakRaft}<p>{start.seen}</p>
    {:else if step}<p class="prompt">
        {'question' in step ? step.question : step.button}
      </p>{/if}
    {#if prediction}<p>Your prediction: {prediction}</p>{/if}
    <button type="button" class="button" onclick={skip}>Skip to the result</button>
  {:else}
    <p>
      {#if prediction === rightAnswer}
        <strong class="right">You were right.</strong>
      {:else if prediction && rightAnswer}
        <strong class="wrong">Not quite. The answer: {rightAnswer}.</strong>
      {/if}
      <Prose text={stop.seen} />
    </p>
    {#if next === undefined}
      {@const { paper, thesis } = lesson.source}
      <p class="remember">
        <Prose text={lesson.remember} />
        <cite>
          {#if paper}<a href="https://raft.github.io/raft.pdf">Raft paper {paper}</a>{/if}
          {#if thesis}<a href="https://github.com/ongardie/dissertation">
              Ongaro’s thesis
              {thesis}
            </a>{/if}
        </cite>
      </p>
      {#if lesson.isBreakRaft}
        {@render primary(following ? 'Replay with the rule in place' : 'Break another rule', () =>
          playground.openLesson(following?.id ?? 'break-raft'),
        )}
      {:else}
        {@render primary(following ? `Next: ${following.title}` : 'All lessons', () =>
          playground.openLesson(following?.id ?? ''),
        )}
      {/if}
    {:else if 'question' in next}
      <p class="prompt" id="lesson-question">{next.question}</p>
      <div class="answers" role="group" aria-labelledby="lesson-question">
        {#each next.answers as answer (answer)}
          <button type="button" class="button" onclick={() => play(answer)}>
            {answer}
          </button>
        {/each}
      </div>
    {:else}
      {@render primary(next.button, () => play())}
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
