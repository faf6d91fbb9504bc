<script lang="ts">
  import Sparkline from './Sparkline.svelte';
  import WhyLink from '../../why/WhyLink.svelte';
  import { leadsSince } from '../logic/tenure.js';
  import { trendMs, trendUntil } from '../logic/trend.js';
  import { integer, latency } from '../../../i18n/notation.js';
  import { useCluster, useI18n } from '../../../state/context.js';

  /** Leader, tolerated failures, write rate and latency, now and over the last minutes. */
  const cluster = useCluster();
  const i18n = useI18n();
  const words = $derived(i18n.t.overview);
  const verdictWords = $derived(i18n.t.verdict);
  const { at, leadership, verdict } = $derived(cluster.view);
  const since = $derived(
    leadership.leader === null || leadership.term === null
      ? null
      : leadsSince(cluster.history, leadership.leader, leadership.term, at),
  );
  /** Figures arrive once a second. */
  const second = $derived(Math.floor(at / 1_000) * 1_000);
  const trend = $derived(trendUntil(cluster.history, second));
  const charts = $derived([
    { name: 'writes', title: words.writes, figures: trend.writes, say: rateSaid },
    { name: 'latency', title: words.latency, figures: trend.latency, say: latency },
  ]);

  function rateSaid(rate: number): string {
    return integer(Math.round(rate));
  }

  function highestOf(figures: readonly (number | null)[]): number {
    return Math.max(0, ...figures.map((figure) => figure ?? 0));
  }
</script>

<dl>
  <div>
    <dt>{verdictWords.leader}</dt>
    <dd data-field="cluster-leader">{leadership.leader ?? verdictWords.none}</dd>
    <dd class="more">
      {#if since !== null}
        {words.since(at - since)} · <WhyLink question={{ kind: 'change' }} short />
      {/if}
    </dd>
  </div>
  <div>
    <dt>{verdictWords.term}</dt>
    <dd data-field="cluster-term" data-value={leadership.term ?? ''}>{leadership.term ?? '–'}</dd>
  </div>
  <div>
    <dt>{verdictWords.canLose}</dt>
    <dd data-field="tolerance" data-value={verdict.tolerance ?? ''}>
      {verdict.tolerance === null ? '–' : verdictWords.voters(verdict.tolerance)}
    </dd>
  </div>
  {#each charts as { name, title, figures, say } (name)}
    {@const last = figures.at(-1) ?? null}
    <div class="chart">
      <dt>{title}</dt>
      <dd data-field={name}>{last === null ? '–' : say(last)}</dd>
      <dd class="more">
        {last === null ? '' : words.highest(say(highestOf(figures)), trendMs)}
      </dd>
      <dd class="line"><Sparkline {figures} /></dd>
    </div>
  {/each}
</dl>

<style>
  /* The figures in one row, the charts in the next. */
  dl {
    display: grid;
    grid-template-columns: repeat(6, minmax(0, 1fr));
    gap: var(--space-4) var(--space-5);
    padding-top: var(--space-4);
    border-top: 1px solid var(--line);
  }

  div {
    grid-column: span 2;
  }

  /* The figure and its highest value are in a row above the line. */
  .chart {
    display: grid;
    grid-column: span 3;
    grid-template-columns: max-content 1fr;
    gap: 0 var(--space-3);
    align-items: baseline;
  }

  .chart dt,
  .line {
    grid-column: 1 / -1;
  }

  .chart .more {
    text-align: right;
  }

  dt {
    color: var(--ink-faint);
    font-size: var(--text-s);
    white-space: nowrap;
  }

  dd {
    font-size: 1.1875rem;
    font-weight: 600;
    letter-spacing: -0.02em;
    line-height: 1.3;
    white-space: nowrap;
  }

  .more {
    color: var(--ink-faint);
    font-size: var(--text-s);
    font-weight: 400;
    letter-spacing: 0;
  }

  @container page (max-width: 36rem) {
    .chart {
      grid-column: 1 / -1;
    }
  }

  /* All in one row. */
  @container page (min-width: 62rem) {
    dl {
      grid-template-columns: repeat(3, max-content) repeat(2, minmax(0, 1fr));
    }

    div,
    .chart {
      grid-column: auto;
    }
  }
</style>
