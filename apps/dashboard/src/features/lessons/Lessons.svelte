<script lang="ts">
  import { backend } from '../../api/backend.js';
  import { useCluster, useI18n, usePlayhead, useRouter } from '../../state/context.js';
  import Icon from '../../ui/Icon.svelte';
  import { course } from './course.js';
  import type { Lesson } from './lesson.js';
  import LessonView from './LessonView.svelte';
  import { noLesson, usePlaceKeeper } from './place.svelte.js';
  import Preparation from './Preparation.svelte';
  import { progressed } from './progress.js';
  import { translated, type Translate, translationTo } from './translation.js';

  /** The column with the lessons: a list, or one lesson. It lies beside the page, so that the visitor sees both. */
  const cluster = useCluster();
  const i18n = useI18n();
  const playhead = usePlayhead();
  const router = useRouter();
  const keeper = usePlaceKeeper();
  const { beginLesson } = backend();
  const words = $derived(i18n.t.lessons);
  /** null until the texts are loaded. */
  let translate = $state.raw<Translate | null>(null);

  const at = $derived(course.findIndex(({ id }) => id === keeper.place?.lesson));
  const lesson = $derived(course[at]);
  const following = $derived(course[at + 1]);

  $effect(() => {
    const language = i18n.spoken;
    void translationTo(language).then((loaded) => {
      if (language === i18n.spoken) translate = loaded;
    });
  });

  $effect(() => {
    const { place } = keeper;
    if (place === null || lesson === undefined) return;
    const next = progressed(place, lesson, cluster.present);
    if (next !== place) keeper.place = next;
  });

  function begin({ id, start }: Lesson): void {
    keeper.place = { ...noLesson, lesson: id };
    playhead.live();
    router.go(start.page);
    beginLesson?.(start);
  }

  function showList(): void {
    keeper.place = noLesson;
  }
</script>

<aside aria-label={words.title}>
  <header>
    {#if lesson}
      <button
        type="button"
        class="button icon"
        aria-label={words.all}
        title={words.all}
        onclick={showList}
      >
        <Icon name="back" />
      </button>
    {/if}
    <h2>{lesson ? `${at + 1}. ${translate?.(lesson.title) ?? ''}` : words.title}</h2>
    {#if lesson}
      <button type="button" class="button" onclick={() => begin(lesson)}>{words.again}</button>
    {/if}
    <button type="button" class="button icon" aria-label={words.close} onclick={keeper.close}>
      <Icon name="close" />
    </button>
  </header>
  {#key keeper.place?.lesson}
    <div class="content">
      {#if !translate}
        <p role="status">{i18n.t.shell.loading}</p>
      {:else if !lesson}
        <p>{words.lead}</p>
        <ol>
          {#each course as one, number (one.id)}
            <li>
              <button type="button" class="button" onclick={() => begin(one)}>
                <span class="number">{number + 1}</span>
                {translate(one.title)}
              </button>
            </li>
          {/each}
        </ol>
      {:else if keeper.place?.cast}
        <LessonView
          lesson={translated(lesson, translate)}
          onnext={following ? () => begin(following) : null}
        />
      {:else if beginLesson}
        <p role="status">{words.starting}</p>
      {:else}
        <Preparation {lesson} />
      {/if}
    </div>
  {/key}
</aside>

<style>
  aside {
    position: sticky;
    top: var(--bar);
    z-index: 1;
    display: flex;
    flex-direction: column;
    align-self: start;
    height: calc(100dvh - var(--bar));
    border-right: 1px solid var(--line);
    border-left: 1px solid var(--line);
    background: var(--surface);
  }

  header {
    display: flex;
    align-items: center;
    gap: var(--space-2);
    padding: var(--space-2) var(--space-3);
    border-bottom: 1px solid var(--line);
  }

  h2 {
    flex: 1;
  }

  header .button {
    flex: none;
  }

  .content {
    display: grid;
    align-content: start;
    gap: var(--space-4);
    flex: 1;
    min-height: 0;
    padding: var(--space-4);
    overflow-y: auto;
    overscroll-behavior: contain;
  }

  ol {
    display: grid;
    gap: var(--space-2);
  }

  li .button {
    justify-content: start;
    gap: var(--space-3);
    width: 100%;
    min-height: 2.25rem;
    text-align: left;
  }

  .number {
    color: var(--ink-soft);
  }

  /* On a narrow screen, below the page, which can be scrolled above it. */
  @media (max-width: 60rem) {
    aside {
      top: auto;
      bottom: 0;
      z-index: 2;
      order: 1;
      height: var(--lessons);
      border: 0;
      border-top: 1px solid var(--control-line);
      box-shadow: var(--shadow);
    }
  }
</style>
