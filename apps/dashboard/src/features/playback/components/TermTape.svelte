<script lang="ts">
  import { nextMoment, previousMoment } from '../logic/moments.js';
  import { tapeOf } from '../logic/tape.js';
  import { useAppearance, useCluster, usePlayhead, useTimeRange } from '../../../state/context.js';
  import Canvas from '../../../ui/Canvas.svelte';
  import type { Pen } from '../../../ui/pen.js';
  import { paintTape, tapeHeight } from './paint-tape.js';
  import { describeMoment, momentInWords } from './describe-moment.js';
  import { Scale } from './scale.js';

  /** The band: a slider with the events of the visible range. */
  const appearance = useAppearance();
  const cluster = useCluster();
  const playhead = usePlayhead();
  const range = useTimeRange();
  /** Width of one bar of the write rate, px. */
  const partPx = 3;

  let width = $state(0);
  let slider: HTMLElement;
  let hovered = $state<number | null>(null);

  const span = $derived(range.ofBarAt(cluster.present.at));
  const from = $derived(span.from);
  const to = $derived(span.to);
  const parts = $derived(Math.max(1, Math.floor(width / partPx)));
  const tape = $derived(tapeOf(cluster.history, { from, to }, parts));
  const at = $derived(playhead.isLive ? to : playhead.time);
  const { term, leader } = $derived(cluster.view.leadership);
  const draw = (pen: Pen) => paintTape(pen, tape);
  const scale = $derived(new Scale(span));

  function seek(t: number | null): void {
    if (t !== null) range.seek(t);
  }

  function onpointerdown(event: PointerEvent): void {
    if (event.button !== 0) return;
    slider.setPointerCapture(event.pointerId);
    seek(scale.timeAt(event, slider));
  }

  function onpointermove(event: PointerEvent): void {
    hovered = scale.timeAt(event, slider);
    if (slider.hasPointerCapture(event.pointerId)) seek(hovered);
  }

  function onkeydown(event: KeyboardEvent): void {
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    const move = moves[event.key];
    if (!move) return;
    event.preventDefault();
    event.stopPropagation();
    move(event.shiftKey);
  }

  const tenth = () => (to - from) / 10;
  const moves: Partial<Record<string, (bySecond: boolean) => void>> = {
    ArrowLeft: (bySecond) => seek(bySecond ? at - 1_000 : previousMoment(cluster.history, at)),
    ArrowRight: (bySecond) => seek(bySecond ? at + 1_000 : nextMoment(cluster.history, at)),
    PageUp: () => seek(at + tenth()),
    PageDown: () => seek(at - tenth()),
    Home: () => seek(playhead.bounds().from),
    End: () => range.showPresent(),
  };
</script>

<div
  class="tape"
  role="slider"
  tabindex="0"
  aria-label="Time shown"
  aria-describedby="tape-hint"
  aria-valuemin={0}
  aria-valuemax={Math.round((to - from) / 1_000)}
  aria-valuenow={Math.round((at - from) / 1_000)}
  aria-valuetext={playhead.isLive ? 'Live' : momentInWords(at, term, leader)}
  style:height="{tapeHeight}px"
  bind:this={slider}
  bind:clientWidth={width}
  {onkeydown}
  {onpointerdown}
  {onpointermove}
  onpointerleave={() => (hovered = null)}
>
  <!-- A canvas does not follow the theme by itself. -->
  <div class="picture">
    {#key appearance.colours}<Canvas {draw} />{/key}
  </div>
  <i class={['thumb', { live: playhead.isLive }]} style:left="{scale.at(at)}%"></i>
  {#if hovered !== null}
    <p class="tooltip" style:left="{scale.at(hovered)}%">
      {#each describeMoment(tape, hovered, (5 * (to - from)) / width) as line, at (at)}
        <span>{line}</span>
      {/each}
    </p>
  {/if}
</div>
<p id="tape-hint" class="hidden-text">
  Arrow keys go to the previous or next event, with Shift by one second. Page Up and Page Down move
  by a tenth of the range, Home and End to its ends.
</p>

<style>
  .tape {
    position: relative;
    border: 1px solid var(--line);
    border-radius: var(--radius-s);
    touch-action: none;
    cursor: pointer;
  }

  .picture {
    height: 100%;
    border-radius: inherit;
    overflow: hidden;
  }

  .thumb {
    position: absolute;
    top: -3px;
    bottom: -3px;
    width: 3px;
    margin-left: -1.5px;
    border-radius: 2px;
    background: var(--ink);
    box-shadow: 0 0 0 1.5px var(--surface);
    forced-color-adjust: none;
    pointer-events: none;
  }

  .thumb.live {
    background: var(--ok);
  }

  .tooltip {
    position: absolute;
    bottom: calc(100% + 6px);
    z-index: 3;
    display: grid;
    padding: var(--space-1) var(--space-2);
    border: 1px solid var(--line);
    border-radius: var(--radius-s);
    background: var(--surface);
    font-size: var(--text-s);
    white-space: nowrap;
    transform: translateX(-50%);
    pointer-events: none;
  }
</style>
