<script lang="ts">
  import { onMount } from 'svelte';
  import 'uplot/dist/uPlot.min.css';
  import { clusterLine, type Curves, summariesOf } from '../logic/curves.js';
  import { definitions, type Measure } from '../logic/measures.js';
  import type { Span } from '../../../history/recording/kept-record.js';
  import { useAppearance, usePlayhead, useTimeRange } from '../../../state/context.js';
  import { Chart } from './draw-chart.js';
  import { figureText, scaled } from './figures.js';
  import { dashesOf } from './dashes.js';
  import Legend from './Legend.svelte';
  import { metricWords } from '../words.js';

  /** One measure over time, with a text for screen readers. */
  interface Props {
    measure: Measure;
    curves: Curves;
    span: Span;
    /** All nodes, also those that are not chosen. */
    nodes: readonly string[];
    /** The leader at each time of the curves. */
    leaders: readonly (string | null)[];
  }
  const { measure, curves, span, nodes, leaders }: Props = $props();

  const appearance = useAppearance();
  const playhead = usePlayhead();
  const range = useTimeRange();
  const unit = $derived(curves.unit);
  const nameOf = (line: string) =>
    line === clusterLine ? metricWords.combinations[definitions[measure].combination] : line;
  const figures = $derived(
    summariesOf(curves).map(
      ({ node, last, highest }) =>
        `${nameOf(node)} ${figureText(last, unit)}, at most ${figureText(highest, unit)}`,
    ),
  );
  const lines = $derived(
    [...curves.byNode].map(([name, of]) => ({
      name: nameOf(name),
      figures: of.map((figure) => (figure === null ? null : scaled(figure, unit))),
      dash: dashesOf(name, nodes),
      leads: leaders.map((leader) => leader === name),
    })),
  );
  const at = $derived(playhead.isLive ? Infinity : playhead.time);

  let parent: HTMLElement;
  let width = $state(0);
  let pointed = $state<number | null>(null);
  let chart: Chart | null = null;

  onMount(() => () => chart?.destroy());

  $effect(() => {
    if (width === 0) return;
    chart ??= new Chart(parent, {
      seek,
      point: (index) => (pointed = index),
      look: (span) => range.look(span),
    });
    const { colours } = appearance;
    const drawing = { span, times: curves.times, lines, at };
    const over = width;
    // The theme is applied in the next frame.
    const frame = requestAnimationFrame(() => chart?.draw(drawing, over, colours));
    return () => cancelAnimationFrame(frame);
  });

  function seek(t: number): void {
    if (playhead.isLive) range.fix(span);
    playhead.seek(t);
  }
</script>

<figure class="card">
  <figcaption>
    <b>{metricWords.names[measure]}</b>
    <span class="eyebrow">{metricWords.units[unit]}</span>
  </figcaption>
  <div
    class="plot"
    role="img"
    aria-label="{metricWords.names[measure]}: {figures.join('; ')}"
    bind:this={parent}
    bind:clientWidth={width}
  ></div>
  <Legend {lines} index={pointed ?? curves.times.findLastIndex((t) => t <= at)} />
</figure>

<style>
  figure {
    padding: var(--space-3) var(--space-3) var(--space-2);
  }

  figcaption {
    display: flex;
    align-items: baseline;
    gap: var(--space-2);
    padding-left: var(--space-1);
  }

  b {
    font-weight: 600;
  }

  .plot {
    min-height: 132px;
    overflow: hidden;
  }

  .plot :global(.u-over) {
    cursor: crosshair;
  }

  .plot :global(.u-select) {
    background: color-mix(in srgb, var(--ink) 14%, transparent);
  }

  .plot :global(.u-cursor-x) {
    border-color: var(--ink-faint);
  }
</style>
