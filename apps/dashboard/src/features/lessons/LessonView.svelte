<script lang="ts">
  import { useI18n } from '../../state/context.js';
  import type { Lesson } from './lesson.js';
  import { usePlaceKeeper } from './place.svelte.js';
  import RichText from './RichText.svelte';
  import StepView from './StepView.svelte';

  /** One lesson, up to the step that the visitor has reached. */
  const { lesson, onnext }: { lesson: Lesson; onnext: (() => void) | null } = $props();

  const i18n = useI18n();
  const keeper = usePlaceKeeper();
  const words = $derived(i18n.t.lessons);
  const place = $derived(keeper.place);
  const cast = $derived(place?.cast ?? null);
  const reached = $derived(place?.step ?? 0);
  const isDone = $derived(reached >= lesson.steps.length);

  /** Keeps the newest step in sight. */
  function inSight(element: HTMLElement): void {
    element.scrollIntoView({ block: 'nearest' });
  }

  function answer(step: number, choice: number): void {
    if (place) keeper.place = { ...place, answers: { ...place.answers, [step]: choice } };
  }
</script>

{#each lesson.intro as text (text)}
  <p><RichText {text} {cast} /></p>
{/each}
{#if cast}
  <ol>
    {#each lesson.steps.slice(0, reached + 1) as step, at (at)}
      <StepView
        {step}
        {cast}
        answer={place?.answers[at]}
        isReached={at < reached}
        isFirst={at === 0}
        onanswer={(choice) => answer(at, choice)}
      />
    {/each}
  </ol>
{/if}
{#if isDone}
  <section aria-labelledby="notice" {@attach inSight}>
    <h3 id="notice">{words.remember}</h3>
    {#each lesson.notice as text (text)}
      <p><RichText {text} {cast} /></p>
    {/each}
    {#if onnext}
      <button type="button" class="button primary" onclick={onnext}>{words.next}</button>
    {/if}
  </section>
{/if}

<style>
  ol,
  section {
    display: grid;
    gap: var(--space-4);
  }

  section {
    gap: var(--space-2);
    padding-top: var(--space-3);
    border-top: 1px solid var(--line);
  }

  button {
    justify-self: start;
  }
</style>
