<script lang="ts">
  import type { Span } from '../../../history/recording/kept-record.js';
  import { axisTimes } from '../axis.js';
  import type { Timeline } from '../../../history/timeline/timeline.js';
  import { clock } from '../../../text/notation.js';
  import { useCluster, usePlayhead, useTimeRange } from '../../../state/context.js';
  import Lane from './Lane.svelte';
  import { Scale } from './scale.js';

  interface Brush {
    readonly start: number;
    readonly now: number;
  }
  /** A lane for each node over time: terms as leader, campaigns, and times when it was down. */
  const { timeline, span, nodes }: { timeline: Timeline; span: Span; nodes: readonly string[] } =
    $props();

  const cluster = useCluster();
  const playhead = usePlayhead();
  const range = useTimeRange();

  let width = $state(600);
  let lanes: HTMLElement;
  /** Start and current position of a drag, page time. */
  let brush = $state.raw<Brush | null>(null);
  const leastPx = 4;

  const scale = $derived(new Scale(span));
  const at = $derived(playhead.isLive ? span.to : playhead.time);
  /** Characters of a time on the axis. */
  const digits = $derived(span.to - span.from < 5_000 ? 12 : 8);
  /** Only times whose label fits. */
  const ticks = $derived(
    axisTimes(span, Math.max(2, Math.floor(width / 110))).filter((t) => {
      const x = (scale.at(t) * width) / 100;
      const half = digits * 3.5;
      return x >= half && x <= width - half;
    }),
  );

  function momentOf(event: PointerEvent): number {
    const { left, width } = lanes.getBoundingClientRect();
    const share = Math.min(1, Math.max(0, (event.clientX - left) / width));
    return span.from + share * (span.to - span.from);
  }

  const brushed = ({ start, now }: Brush): Span => {
    return { from: Math.min(start, now), to: Math.max(start, now) };
  };

  function onpointerdown(event: PointerEvent): void {
    if (event.button !== 0) return;
    lanes.setPointerCapture(event.pointerId);
    const t = momentOf(event);
    brush = { start: t, now: t };
  }

  function onpointermove(event: PointerEvent): void {
    if (brush) brush = { ...brush, now: momentOf(event) };
  }

  function onpointerup(): void {
    if (!brush) return;
    const { from, to } = brushed(brush);
    brush = null;
    // A click moves the playhead; a drag selects a range.
    if ((scale.at(to) - scale.at(from)) * width < leastPx * 100) {
      if (playhead.isLive) range.fix(span);
      playhead.seek(from);
      return;
    }
    range.look({ from, to });
  }
</script>

<section class="card" aria-labelledby="lanes-title">
  <header>
    <h2 id="lanes-title">Leaders by node</h2>
    <p class="eyebrow">
      Drag to zoom in. Bars: terms as leader. ▲ election, ✕ down, amber: a network fault.
    </p>
    {#if range.fixed}
      <button type="button" class="button" onclick={() => range.look(cluster.bounds)}>
        Show all
      </button>
    {/if}
  </header>
  <div class="grid">
    <ol class="names">
      {#each nodes as node (node)}<li class="mono">{node}</li>{/each}
    </ol>
    <div
      class="lanes"
      role="presentation"
      bind:this={lanes}
      bind:clientWidth={width}
      {onpointerdown}
      {onpointermove}
      {onpointerup}
      onpointercancel={() => (brush = null)}
    >
      {#each nodes as node (node)}
        <Lane {node} {timeline} {scale} />
      {/each}
      <i class="playhead" style:left="{scale.at(at)}%"></i>
      {#if brush}
        <i class="brush" style={scale.bar(brushed(brush))}></i>
      {/if}
    </div>
    <div class="axis" aria-hidden="true">
      {#each ticks as t (t)}
        <span class="mono" style:left="{scale.at(t)}%">
          {clock(t).slice(0, digits)}
        </span>
      {/each}
    </div>
  </div>
</section>

<style>
  section {
    padding: var(--space-3) var(--space-4);
  }

  header {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    gap: var(--space-1) var(--space-4);
    margin-bottom: var(--space-3);
  }

  header button {
    margin-left: auto;
  }

  .grid {
    display: grid;
    grid-template-columns: max-content minmax(0, 1fr);
    gap: 0 var(--space-3);
  }

  .names li {
    height: 1.75rem;
    margin-bottom: 3px;
    line-height: 1.75rem;
  }

  .lanes {
    position: relative;
    overflow: hidden;
    touch-action: pan-y;
    cursor: crosshair;
    user-select: none;
  }

  .playhead,
  .brush {
    position: absolute;
    top: 0;
    bottom: 0;
    width: 2px;
    margin-left: -1px;
    background: var(--ink);
    pointer-events: none;
  }

  .brush {
    border: 1px solid var(--ink);
    background: color-mix(in srgb, var(--ink) 12%, transparent);
    pointer-events: none;
  }

  .axis {
    position: relative;
    grid-column: 2;
    height: 1.125rem;
    overflow: hidden;
  }

  .axis span {
    position: absolute;
    color: var(--ink-faint);
    font-size: 0.6875rem;
    transform: translateX(-50%);
  }
</style>
