<script lang="ts">
  import type { Span } from '../../../history/recording/kept-record.js';
  import { axisTimes } from '../axis.js';
  import { timelineOf } from '../../../history/timeline/timeline.js';
  import { clock } from '../../../text/notation.js';
  import {
    useActions,
    useCluster,
    usePlayhead,
    useRouter,
    useTimeRange,
  } from '../../../state/context.js';
  import SaveRecording from '../components/SaveRecording.svelte';
  import TermTape from '../components/TermTape.svelte';
  import { marksIn, withoutOverlaps } from '../marks.js';
  import Lane from './Lane.svelte';
  import { nodesIn } from './nodes-in.js';
  import { Scale } from '../components/scale.js';

  interface Brush {
    readonly start: number;
    readonly now: number;
  }

  /** The band, opened into a lane for each node. */
  const actions = useActions();
  const cluster = useCluster();
  const playhead = usePlayhead();
  const range = useTimeRange();

  const router = useRouter();
  let width = $state(600);
  let lanes: HTMLElement;
  /** Start and current position of a drag, page time. */
  let brush = $state.raw<Brush | null>(null);
  const leastPx = 4;

  const span = $derived(range.ofBarAt(cluster.present.at));
  const scale = $derived(new Scale(span));
  const timeline = $derived(timelineOf(cluster.history));
  const nodes = $derived(nodesIn(cluster.history, span));
  // A tenure shows its own election, and a change of members belongs to no node.
  const marks = $derived(
    marksIn(cluster.history, span).filter(({ kind }) => kind !== 'won' && kind !== 'membership'),
  );
  const at = $derived(playhead.isLive ? span.to : playhead.time);
  /** Characters of a time on the axis. */
  const digits = $derived(span.to - span.from < 5_000 ? 12 : 8);
  /** Only times whose label fits. */
  const ticks = $derived(
    axisTimes(span, Math.max(2, Math.floor(width / 110))).filter(
      (t) => Math.min(xOf(t), width - xOf(t)) >= digits * 3.5,
    ),
  );

  function xOf(t: number): number {
    return (scale.at(t) * width) / 100;
  }

  const brushed = ({ start, now }: Brush): Span => {
    return { from: Math.min(start, now), to: Math.max(start, now) };
  };

  function onpointerdown(event: PointerEvent): void {
    if (event.button !== 0) return;
    lanes.setPointerCapture(event.pointerId);
    const t = scale.timeAt(event, lanes);
    brush = { start: t, now: t };
  }

  function onpointermove(event: PointerEvent): void {
    if (brush) brush = { ...brush, now: scale.timeAt(event, lanes) };
  }

  function onpointerup(): void {
    if (!brush) return;
    const { from, to } = brushed(brush);
    brush = null;
    // A click moves the playhead; a drag selects a range.
    if (xOf(to) - xOf(from) < leastPx) range.seek(from);
    else range.look({ from, to });
  }
</script>

<section aria-label="Timeline">
  <header>
    <p class="eyebrow">
      Bars: terms as leader. ✕ killed, ■ stopped, ↻ started, ▲ lost election, amber: a network
      fault. Drag to zoom in.
    </p>
    {#if range.fixed}
      <button type="button" class="button" onclick={() => range.look(cluster.bounds)}>
        Show all
      </button>
    {/if}
    <button type="button" class="button" onclick={() => actions.find('time:open')?.run()}>
      Open a recording
    </button>
    <button type="button" class="button" onclick={() => actions.find('time:save')?.run()}>
      Save a recording
    </button>
  </header>
  <div class="grid">
    <ol class="names">
      {#each nodes as node (node)}<li class="mono" title={node}>{node}</li>{/each}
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
        {const own = $derived(marks.filter((mark) => mark.node === node))}
        <Lane {node} {timeline} {scale} marks={withoutOverlaps(own, xOf)} />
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
    <div class="band"><TermTape /></div>
  </div>
</section>
{#if router.params.lanes === 'save'}
  <SaveRecording onclose={() => router.set({ lanes: 'open' })} />
{/if}

<style>
  section {
    --lane: 1.5rem;

    margin-bottom: var(--space-2);
  }

  header {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--space-1);
    margin-bottom: var(--space-2);
  }

  p {
    margin-right: auto;
  }

  .grid {
    display: grid;
    grid-template-columns: fit-content(30%) minmax(0, 1fr);
    gap: 0 var(--space-3);
  }

  .names,
  .lanes {
    display: grid;
    gap: 2px;
    line-height: var(--lane);
  }

  .names li {
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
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
  }

  .axis,
  .band {
    grid-column: 2;
  }

  .axis {
    position: relative;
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
