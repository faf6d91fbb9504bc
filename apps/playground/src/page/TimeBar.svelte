<script lang="ts">
  import { Menu, TimeBar, usePlayhead } from '@quorate/dashboard/parts';
  import { untrack } from 'svelte';
  import { startTime } from '../protocol.js';
  import { usePlayground } from './context.js';
  import ProblemLine from './ProblemLine.svelte';

  /** The dashboard's time bar, with what only the playground can do. */
  const playground = usePlayground();
  const playhead = usePlayhead();
  /** Many web servers refuse longer addresses. */
  const longestLink = 8_000;

  let copied = $state<string | null>(null);
  const shownMs = $derived(
    playhead.isLive ? playground.elapsedMs : Math.max(0, playhead.time - startTime),
  );
  const shownTime = $derived(`${(shownMs / 1_000).toFixed(3)} s`);
  const { lastStep } = $derived(playground);
  /** Each report of the worker has a new copy of the last step. */
  const stepKey = $derived(lastStep && JSON.stringify(lastStep));

  /** A derived value, so that the effect below does not run again with every frame. */
  const isLive = $derived(playhead.isLive);
  let wasRunning = false;

  // The cluster waits while the visitor looks at its past.
  $effect(() => untrack(isLive ? resume : suspend));

  function suspend(): void {
    wasRunning = !playground.isPaused;
    playground.setSpeed(0);
    // A replay has its own pace, and choosing a speed would end it.
    if (!playhead.replay) playhead.speed = playground.speed;
  }

  function resume(): void {
    if (wasRunning) playground.setSpeed(playground.speed);
  }

  // The sentence of a new step replaces the note about the link.
  $effect(() => {
    if (stepKey !== null) copied = null;
  });

  async function copy({ currentTarget }: { currentTarget: Element }): Promise<void> {
    currentTarget.closest<HTMLElement>('[popover]')?.hidePopover();
    const link = await playground.link(shownMs);
    if (link.length > longestLink) playground.problem = { type: 'long-link' };
    const { copyLink } = await import('./copy-link.js');
    copied = await copyLink(link);
    // A link in the address bar must stay true. The next change takes it out again.
    if (location.search === new URL(link).search) playground.setSpeed(0);
    setTimeout(() => (copied = null), 4_000);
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
    {#if copied}
      <p>{copied}</p>
    {:else if lastStep}
      {#await import('./step-sentence.js') then { stepSentence }}
        <p>{stepSentence(lastStep)}</p>
      {/await}
    {/if}
  </div>
  <TimeBar>
    {#if playhead.isLive}
      <span class="mono" role="timer" aria-label="Time since the start">{shownTime}</span>
    {:else}
      <button type="button" class="button primary" onclick={() => playground.continueFrom(shownMs)}>
        Continue from {shownTime}
      </button>
    {/if}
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
  </TimeBar>
</section>

<style>
  section {
    background: var(--surface);
  }

  p {
    padding: var(--space-2) var(--space-5);
    border-top: 1px solid var(--line);
  }

  [role='timer'] {
    min-width: 4.5rem;
    font-size: var(--text-s);
    text-align: center;
  }

  .lessons {
    margin-left: auto;
  }

  @media (width <= 44rem) {
    [role='timer'] {
      display: none;
    }
  }
</style>
