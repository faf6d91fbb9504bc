<script lang="ts">
  import { type Problem, problemOf } from '../../api/failure.js';
  import { useCluster, useI18n } from '../../state/context.js';
  import { perform } from './acts.js';
  import { askFrom } from './ask.js';
  import type { Step } from './lesson.js';
  import RichText from './RichText.svelte';
  import { piecesOf } from './rich-text.js';
  import type { Cast } from './scene.js';

  interface Props {
    step: Step;
    cast: Cast;
    /** Position of the chosen answer; undefined before the visitor has chosen one. */
    answer: number | undefined;
    isReached: boolean;
    isFirst: boolean;
    onanswer: (answer: number) => void;
  }
  /** One step of a lesson: a question, what to do, and then what has happened. */
  const { step, cast, answer, isReached, isFirst, onanswer }: Props = $props();

  const cluster = useCluster();
  const i18n = useI18n();
  const words = $derived(i18n.t.lessons);
  const { question } = $derived(step);
  const plain = (text: string) =>
    piecesOf(text, cast, i18n.t)
      .map((piece) => piece.text)
      .join('');
  const answers = $derived(question?.answers.map((text, at) => ({ at, text: plain(text) })) ?? []);
  const rightAnswer = $derived(words.answer(answers[0]?.text ?? ''));
  /** In an order that does not show which one is right. */
  const shown = $derived(answers.toSorted((a, b) => a.text.localeCompare(b.text, 'en')));
  /** Whether the button is performing the acts of this step. */
  let isActing = $state(false);
  let problem = $state.raw<Problem | null>(null);

  async function actAtOnce(): Promise<void> {
    isActing = true;
    problem = null;
    try {
      await perform(step.acts, cast, cluster.present, askFrom(cluster));
    } catch (error) {
      problem = problemOf(error, 'change');
    }
    isActing = false;
  }

  /** What is new appears below the rest. */
  function inSight(element: HTMLElement): void {
    element.scrollIntoView({ block: 'nearest' });
  }
</script>

<li class={{ reached: isReached }} {@attach isFirst ? undefined : inSight}>
  {#if question}
    <fieldset disabled={isReached}>
      <legend><RichText text={question.text} {cast} /></legend>
      {#each shown as { at, text } (at)}
        <label class={{ chosen: at === answer }}>
          <input type="radio" value={at} checked={at === answer} onchange={() => onanswer(at)} />
          {text}
        </label>
      {/each}
    </fieldset>
  {/if}
  {#if !question || answer !== undefined || isReached}
    <p class="task" {@attach question ? inSight : undefined}>
      {#if !isReached && question}<span class="hint">{words.tryIt}</span>{/if}
      <RichText text={step.task} {cast} />
    </p>
    {#if step.isAtOnce && !isReached}
      <button type="button" class="button primary" disabled={isActing} onclick={actAtOnce}>
        {words.atOnce}
      </button>
      {#if problem}
        <p class="problem" role="alert" {@attach inSight}>{i18n.t.failure.explain(problem)}</p>
      {/if}
    {/if}
  {:else}
    <p class="hint">{words.choose}</p>
  {/if}
  {#if isReached}
    <p class="seen"><span aria-hidden="true">✓</span> <RichText text={step.seen} {cast} /></p>
    {#if question}
      <p class="answer">
        {#if answer === undefined}
          {rightAnswer}
        {:else if answer === 0}
          {words.right}
        {:else}
          {words.wrong}
          {rightAnswer}
        {/if}
        <RichText text={question.because} {cast} />
      </p>
    {/if}
  {/if}
</li>

<style>
  li {
    display: grid;
    gap: var(--space-2);
    padding-top: var(--space-3);
    border-top: 1px solid var(--line);
  }

  fieldset {
    display: grid;
    gap: var(--space-1);
    min-width: 0;
    margin: 0;
    padding: 0;
    border: 0;
  }

  legend {
    margin-bottom: var(--space-2);
    padding: 0;
    font-weight: 600;
  }

  label {
    display: flex;
    align-items: center;
    gap: var(--space-2);
    min-height: var(--control);
    padding: var(--space-1) var(--space-2);
    border: 1px solid var(--line);
    border-radius: var(--radius-s);
    cursor: pointer;
  }

  .chosen {
    border-color: var(--control-line);
    background: var(--inset);
  }

  .reached label {
    cursor: default;
  }

  .reached label:not(.chosen),
  .reached .task {
    color: var(--ink-soft);
  }

  input {
    flex: none;
    margin: 0;
    accent-color: var(--ink);
  }

  button {
    justify-self: start;
  }

  .hint {
    color: var(--ink-soft);
  }

  .seen {
    padding: var(--space-2) var(--space-3);
    border-radius: var(--radius-s);
    background: var(--ok-wash);
  }

  .seen span {
    color: var(--ok);
    font-weight: 700;
  }

  .problem {
    color: var(--warn);
  }
</style>
