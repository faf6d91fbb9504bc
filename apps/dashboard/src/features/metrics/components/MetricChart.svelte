<script lang="ts">
  import { onMount } from 'svelte';
  import 'uplot/dist/uPlot.min.css';
  import type { Curves, Figures } from '../logic/curves.js';
  import type { Incidents } from '../logic/incidents.js';
  import type { Measure } from '../logic/measures.js';
  import type { Span } from '../../../history/recording/kept-record.js';
  import { useAppearance, usePlayhead, useTimeRange } from '../../../state/context.js';
  import { Chart } from './draw-chart.js';
  import { integer } from '../../../text/notation.js';

  /** One measure over time, with a text for screen readers. */
  interface Props {
    measure: Measure;
    curves: Curves;
    incidents: Incidents;
    span: Span;
    times: readonly number[];
    /** The nodes that get a line of their own. */
    chosen: readonly string[];
    /** The leader at each of the times. */
    leaders: readonly (string | null)[];
  }
  const { measure, curves, incidents, span, times, chosen, leaders }: Props = $props();

  /** Nodes differ by the dashes of their lines, because the colours of the page show roles and terms. */
  const dashes = [
    [6, 3],
    [2, 2],
    [8, 3, 2, 3],
    [13, 4],
    [2, 6],
    [6, 2, 2, 2, 2, 2],
  ];

  const appearance = useAppearance();
  const playhead = usePlayhead();
  const range = useTimeRange();
  const lines = $derived([
    {
      name: measure.combination === 'sum' ? 'Sum of all nodes' : 'Maximum of all nodes',
      figures: curves.cluster,
      dash: [],
      leads: times.map(() => false),
    },
    ...[...curves.byNode]
      .map(([name, figures], at) => ({
        name,
        figures,
        dash: dashes[at % dashes.length] ?? [],
        leads: leaders.map((leader) => leader === name),
      }))
      .filter(({ name }) => chosen.includes(name)),
  ]);
  const at = $derived(playhead.isLive ? Infinity : playhead.time);

  let parent: HTMLElement;
  let width = $state(0);
  let height = $state(0);
  let pointed = $state<number | null>(null);
  let chart: Chart | null = null;
  const index = $derived(pointed ?? times.findLastIndex((t) => t <= at));

  onMount(() => () => chart?.destroy());

  $effect(() => {
    if (width === 0) return;
    chart ??= new Chart(parent, {
      seek,
      point: (index) => (pointed = index),
      look: (span) => range.look(span),
    });
    const { colours } = appearance;
    const drawing = { span, times, lines, incidents, top: measure.top ?? 1, at };
    const size = { width, height };
    // The theme is applied in the next frame.
    const frame = requestAnimationFrame(() => chart?.draw(drawing, size, colours));
    return () => cancelAnimationFrame(frame);
  });

  function seek(t: number): void {
    if (playhead.isLive) range.fix(span);
    playhead.seek(t);
  }

  function summaryOf(figures: Figures): string {
    const known = figures.filter((figure) => figure !== null);
    if (known.length === 0) return 'unknown';
    return `${figureText(known.at(-1))}, at most ${figureText(Math.max(...known))}`;
  }

  /** `1 240`, `12.4`, `0.35`: at most three significant digits, except for large numbers. */
  function figureText(figure: number | null = null): string {
    if (figure === null) return '–';
    if (figure > 0 && figure < 0.01) return 'below 0.01';
    return figure >= 100 ? integer(Math.round(figure)) : String(Number(figure.toPrecision(3)));
  }
</script>

<figure class="card">
  <figcaption>
    <b>{measure.name}</b>
    <span class="eyebrow">{measure.unit}</span>
  </figcaption>
  <div
    class="plot"
    role="img"
    aria-label="{measure.name}: {lines
      .map(({ name, figures }) => `${name} ${summaryOf(figures)}`)
      .join('; ')}"
    aria-describedby="incidents"
    bind:this={parent}
    bind:clientWidth={width}
    bind:clientHeight={height}
  ></div>
  <ul>
    {#each lines as { name, dash, figures, leads } (name)}
      <li>
        <svg width="22" height="4" aria-hidden="true" class={{ leader: leads[index] }}>
          <path d="M0 2H22" stroke-dasharray={dash.join(' ')} />
        </svg>
        {name}
        <b>{figureText(figures[index])}</b>
      </li>
    {/each}
  </ul>
</figure>

<style>
  figure {
    display: flex;
    flex: 1 1 max(30%, 19rem);
    flex-direction: column;
    padding: var(--space-2) var(--space-3) var(--space-1);
  }

  figcaption {
    display: flex;
    align-items: baseline;
    gap: var(--space-2);
    padding-left: var(--space-1);
  }

  /* The canvas follows the size of its card, and must not decide it. */
  .plot {
    contain: size;
    flex: 1 0 7.5rem;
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

  ul {
    display: flex;
    flex-wrap: wrap;
    column-gap: var(--space-3);
    padding: var(--space-1);
    color: var(--ink-soft);
    font-size: var(--text-s);
  }

  svg {
    stroke: var(--ink-soft);
    stroke-width: 2;
    vertical-align: middle;
  }

  .leader {
    stroke: var(--leader);
  }

  b {
    color: var(--ink);
    font-weight: 600;
  }
</style>
