<script lang="ts">
  import { logsOf, Majorities, MessageMenu, Ring } from '@quorate/dashboard/cluster-parts';
  import { useCluster, usePlayhead } from '@quorate/dashboard/parts';
  import { usePlayground } from '../page/context.js';
  import SidePanel from '../page/SidePanel.svelte';
  import { findLesson } from './catalogue.js';
  import type { Detail } from './lesson.js';
  import Caption from './picture/Caption.svelte';
  import LogTable from './picture/LogTable.svelte';
  import Notes from './picture/Notes.svelte';

  /** The page of the lessons: the picture, with only what the step needs, and the text. */
  const playground = usePlayground();
  const cluster = useCluster();
  const playhead = usePlayhead();

  const withoutLesson: readonly Detail[] = ['roles', 'terms', 'timers', 'votes', 'logs'];

  const { progress } = $derived(playground);
  const lesson = $derived(findLesson(playground.lesson));
  const step = $derived(lesson?.steps[progress?.step ?? 0]);
  const shows = $derived(step?.shows ?? lesson?.shows ?? withoutLesson);
  const isPresent = $derived(progress !== null && playhead.isLive);
  const isAtStop = $derived(isPresent && progress?.state === 'stopped');
  const pointers = $derived((isAtStop && step?.pointers) || []);
  const clients = $derived((isPresent && step?.clients) || []);
  const logs = $derived(logsOf(cluster.history, cluster.view));
  const isLastStop = $derived(isAtStop && step === lesson?.steps.at(-1));
  /** How many lines a caption has above a node. */
  const lines = $derived(
    shows.includes('terms') ? 2 : Number(shows.includes('roles') || shows.includes('values')),
  );
</script>

<div
  class={[
    'lesson-page',
    { open: lesson, values: shows.includes('values'), logs: shows.includes('logs') },
  ]}
>
  <h1 class="hidden-text">Lessons</h1>
  <div class="picture">
    <div class="card ring" style:--ring-height="{lines === 1 ? 10.5 : 11.75}rem">
      <div class="nodes">
        <Ring
          hasTimers={shows.includes('timers')}
          captionSize={{ width: lines && 72, height: lines * 17 }}
        >
          {#snippet caption(node)}<Caption {node} {shows} />{/snippet}
          {#snippet children(layout)}<Notes {layout} {pointers} {clients} {isAtStop} />{/snippet}
        </Ring>
      </div>
      <Majorities {logs} />
      <div class="menu"><MessageMenu /></div>
    </div>
    {#if shows.includes('logs')}
      <LogTable {logs} {pointers} hasContents={!lesson?.logs} />
    {/if}
  </div>
  <div class={['card', 'panel', { asks: !isLastStop }]}>
    {#if playground.alarm}<p class="alarm" role="alert">{playground.alarm}</p>{/if}
    <SidePanel />
  </div>
</div>

<style>
  :global(main:has(> .lesson-page)) {
    display: flex;
    flex-direction: column;
  }

  /* The bar has no tabs. */
  :global(:root:root:has(.lesson-page)) {
    --bar: 3.25rem;
    --tabs: 0px;
  }

  .lesson-page,
  .picture,
  .ring,
  .nodes {
    display: flex;
    flex: 1;
    flex-direction: column;
    gap: var(--space-1);
  }

  .ring {
    position: relative;
    justify-content: center;
    gap: 0;
  }

  .nodes {
    max-height: 34rem;
  }

  .menu {
    position: absolute;
    top: 0;
    right: var(--space-1);
  }

  .panel {
    padding: var(--space-3);
  }

  .alarm {
    color: var(--crit);
    font-weight: 600;
  }

  /* Where the values are colours, terms have none: otherwise “red” would be shown in the colour of its term. */
  .values {
    --term-1: var(--gone);
    --term-2: var(--gone);
    --term-3: var(--gone);
    --term-4: var(--gone);
    --term-5: var(--gone);
    --term-6: var(--gone);
  }

  @media (width <= 47rem) {
    /* A phone has no room for the bar. The panel has the title and the way out. */
    :global(:root:root:has(.lesson-page.open)) {
      --bar: 0px;
    }

    :global(#app:has(.lesson-page.open) > header) {
      display: none;
    }

    :global(:root main:has(> .lesson-page.open)) {
      padding: var(--space-1);
    }

    .lesson-page:not(.open) .picture {
      display: none;
    }

    /* Without logs, the ring keeps its size from step to step. */
    .open:not(.logs) .panel {
      min-height: 13.5rem;
    }

    .open .panel {
      padding: var(--space-2) var(--space-3) 0;
    }
  }

  /* If not everything fits, the logs scroll behind the question. */
  @media (width <= 47rem) and (height >= 36rem) {
    .open .asks {
      position: sticky;
      bottom: var(--foot);
      z-index: 1;
    }
  }

  @media (width > 47rem) {
    .lesson-page {
      display: grid;
      grid-template-columns: minmax(0, 1fr) clamp(19.5rem, 29cqi, 26rem);
      gap: var(--space-3);
    }

    .picture {
      gap: var(--space-3);
    }

    .ring {
      min-height: 16rem;
    }

    .panel {
      align-self: start;
      padding: var(--space-4);
    }
  }
</style>
