<script lang="ts">
  import {
    Menu,
    RangeChoice,
    TermTape,
    useAppearance,
    usePlayhead,
    useRouter,
    useTimeRange,
  } from '@quorate/dashboard/parts';
  import { untrack } from 'svelte';
  import { startTime } from '../protocol.js';
  import { usePlayground } from './context.js';
  import ProblemLine from './ProblemLine.svelte';
  import { stepSentence } from './step-sentence.js';
  import TimeControl from './TimeControl.svelte';
  import { barWords } from './words.js';

  /** The playground's only bar. */
  const playground = usePlayground();
  const appearance = useAppearance();
  const playhead = usePlayhead();
  const range = useTimeRange();
  const router = useRouter();
  /** Many web servers refuse longer addresses. */
  const longestLink = 8_000;

  let copied = $state<'copied' | 'inAddress' | null>(null);
  const hasRange = $derived(router.page === 'timeline' || router.page === 'metrics');
  const shownMs = $derived(
    playhead.isLive ? playground.elapsedMs : Math.max(0, playhead.time - startTime),
  );
  const sentence = $derived(playground.lastStep && stepSentence(playground.lastStep));
  const message = $derived(copied ? barWords[copied] : sentence);

  // In slow motion, a whole visit takes only seconds of the cluster's time.
  const rangeMs = $derived([5_000, 15_000].find((ms) => playground.elapsedMs < ms) ?? 60_000);
  $effect(() => {
    const lengthMs = rangeMs;
    untrack(() => range.follow(lengthMs));
  });

  // The sentence of a new step replaces the note about the link.
  $effect(() => {
    if (sentence !== null) copied = null;
  });

  async function copy({ currentTarget }: { currentTarget: Element }): Promise<void> {
    currentTarget.closest<HTMLElement>('[popover]')?.hidePopover();
    const link = await playground.link(shownMs);
    if (link.length > longestLink) playground.problem = { type: 'long-link' };
    try {
      await navigator.clipboard.writeText(link);
      copied = 'copied';
    } catch {
      // Without HTTPS, a browser has no clipboard.
      history.replaceState(null, '', link);
      copied = 'inAddress';
    }
    setTimeout(() => (copied = null), 4_000);
  }

  function showPresent(): void {
    range.follow();
    playhead.live();
  }

  function startAgain(): void {
    playground.lesson = null;
    playground.start();
  }
</script>

{#if playground.simulation?.opened}
  {#await import('../messages/OpenMessage.svelte') then { default: OpenMessage }}
    <OpenMessage flight={playground.simulation.opened} />
  {/await}
{/if}
<section aria-label="Playground">
  {#if playground.problem}<ProblemLine problem={playground.problem} />{/if}
  <div role="status">
    {#if message}<p>{message}</p>{/if}
  </div>
  {#if !playhead.isLive}
    <p class="row">
      <button type="button" class="button primary" onclick={() => playground.continueFrom(shownMs)}>
        {barWords.continueFrom(shownMs)}
      </button>
      <button type="button" class="button" onclick={showPresent}>Back to the present</button>
    </p>
  {/if}
  <div class="row">
    <TimeControl />
    <div class={['time', { needed: hasRange || !playhead.isLive }]}>
      <span class="mono" role="timer" aria-label="Time since the start">
        {barWords.seconds(shownMs)}
      </span>
      <!-- A canvas does not follow the theme by itself. -->
      <div class="tape">
        {#key appearance.colours}<TermTape />{/key}
      </div>
      {#if hasRange}<RangeChoice />{/if}
    </div>
    <button type="button" class="button lessons" onclick={() => (playground.lesson = '')}>
      Lessons
    </button>
    <button type="button" class="button" onclick={() => (playground.lesson = 'break-raft')}>
      Break Raft
    </button>
    <Menu name="Link and new cluster">
      <div class="menu-items">
        <button type="button" class="button" disabled={playground.replaying} onclick={copy}>
          Copy link
        </button>
        <button type="button" class="button" onclick={startAgain}>New cluster</button>
      </div>
    </Menu>
  </div>
</section>

<style>
  section {
    padding: var(--space-2) var(--space-4);
    border-top: 1px solid var(--line);
    background: var(--surface);
  }

  p {
    margin-bottom: var(--space-2);
  }

  .row,
  .time {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--space-2);
    white-space: nowrap;
  }

  .time,
  .tape {
    flex: 1;
    min-width: 6rem;
  }

  [role='timer'] {
    min-width: 4.5rem;
    font-size: var(--text-s);
    text-align: right;
  }

  .lessons {
    margin-left: auto;
  }

  @media (width <= 44rem) {
    section {
      padding-inline: var(--space-2);
    }

    .row {
      gap: var(--space-1);
    }

    .time {
      flex-basis: 100%;
      order: -1;
    }

    .time:not(.needed) {
      display: none;
    }
  }
</style>
