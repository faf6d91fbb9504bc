<script lang="ts">
  import {
    Icon,
    nextMoment,
    useCluster,
    usePlayhead,
    usePreferences,
    useTimeRange,
  } from '@quorate/dashboard/parts';
  import { startTime } from '../protocol.js';
  import { usePlayground } from './context.js';

  /** Runs, pauses and steps the cluster, or its recording while the page shows the past. */
  const playground = usePlayground();
  const cluster = useCluster();
  const playhead = usePlayhead();
  const preferences = usePreferences();
  const range = useTimeRange();
  const speeds = [1 / 1000, 1 / 100, 1 / 50, 1 / 20, 1 / 10, 1 / 5, 1, 10, 100];

  const isLive = $derived(playhead.isLive);
  const isPaused = $derived(isLive ? playground.isPaused : !playhead.playing);

  // The cluster waits while the visitor looks at its past.
  $effect(() => {
    if (isLive) return;
    playground.setSpeed(0);
    playhead.speed = playground.speed;
  });

  $effect(() => {
    if (!isLive && playhead.playing && playhead.time >= startTime + playground.elapsedMs) {
      showPresent();
    }
  });

  function showPresent(): void {
    range.follow();
    playhead.live();
  }

  function toggle(): void {
    if (isLive) playground.setSpeed(isPaused ? playground.speed : 0);
    else if (isPaused) playhead.play();
    else playhead.pause();
  }

  function step(): void {
    if (isLive) return playground.step();
    playhead.pause();
    const next = nextMoment(cluster.history, playhead.time);
    if (next === null) showPresent();
    else playhead.seek(next);
  }

  function choose(speed: number): void {
    playground.speed = speed;
    if (!playground.isPaused) playground.setSpeed(speed);
  }

  function onkeydown(event: KeyboardEvent): void {
    const { key, target, ctrlKey, metaKey, altKey } = event;
    if (preferences.chosen.shortcuts === 'off' || ctrlKey || metaKey || altKey) return;
    const isIn = (selector: string) =>
      target instanceof Element && target.closest(selector) !== null;
    if (event.defaultPrevented || isIn('input, textarea, select, dialog')) return;
    if (key === '.') step();
    if (key !== ' ' || isIn('button, summary')) return;
    event.preventDefault();
    toggle();
  }
</script>

<svelte:window {onkeydown} />

<button
  type="button"
  class="button toggle"
  aria-keyshortcuts="Space"
  disabled={playground.replaying}
  onclick={toggle}
>
  <Icon name={isPaused ? 'play' : 'pause'} size={16} />
  <span>{isPaused ? 'Run' : 'Stop time'}</span>
</button>
<button
  type="button"
  class="button"
  aria-keyshortcuts="."
  title="Runs until the next message, change of role or change of a log"
  disabled={playground.replaying}
  onclick={step}
>
  <Icon name="step" size={16} />
  <span>Step</span>
</button>
<select class="button" aria-label="Speed" title="Speed" bind:value={() => playground.speed, choose}>
  {#each speeds as speed (speed)}
    <option value={speed}>{speed < 1 ? `1/${Math.round(1 / speed)}` : speed}×</option>
  {/each}
</select>

<style>
  select {
    padding: 0 var(--space-1);
  }

  @media (width > 44rem) {
    .toggle {
      min-width: 6.5rem;
    }
  }

  @media (width <= 44rem) {
    span {
      position: absolute;
      clip-path: inset(50%);
    }
  }
</style>
