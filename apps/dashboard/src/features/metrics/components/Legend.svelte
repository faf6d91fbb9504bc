<script lang="ts">
  import type { Line } from './draw-chart.js';
  import { figureText } from './figures.js';

  /** Which line belongs to which node, and its value at one position of the chart. */
  const { lines, index }: { lines: readonly Line[]; index: number } = $props();
</script>

<ul>
  {#each lines as { name, dash, figures, leads } (name)}
    <li>
      <svg width="22" height="4" aria-hidden="true" class={{ leader: leads[index] }}>
        <path d="M0 2H22" stroke-dasharray={dash.join(' ')} />
      </svg>
      {name}
      <b>{figureText(figures[index] ?? null)}</b>
    </li>
  {/each}
</ul>

<style>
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
