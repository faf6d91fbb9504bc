<script lang="ts">
  import { untrack } from 'svelte';
  import Filter from '../../ui/Filter.svelte';
  import { csvOf, curvesOf, timesOf } from './logic/curves.js';
  import { measures, measuresOfProcess } from './logic/measures.js';
  import { backend } from '../../api/backend.js';
  import { useCluster, useRouter, useTimeRange } from '../../state/context.js';
  import { download } from '../../ui/download.js';
  import FigureTable from './components/FigureTable.svelte';
  import { leaderPeriodsOf } from '../../history/timeline/leader-periods.js';
  import { timelineOf } from '../../history/timeline/timeline.js';
  import MetricChart from './components/MetricChart.svelte';
  import { metricWords } from './words.js';

  /** A chart for each metric, with a line for the cluster and for each chosen node. */
  const cluster = useCluster();
  const range = useTimeRange();
  const router = useRouter();
  /** Points of a line at most. */
  const most = 300;
  const shown = backend().isSimulated
    ? measures.filter((measure) => !measuresOfProcess.includes(measure))
    : measures;

  const asTable = $derived(router.params.as === 'table');
  const quantile = $derived(router.params.q === 'p50' ? 'p50' : 'p99');
  const message = $derived(router.params.message ?? null);
  // Samples arrive once a second, so do not redraw more often.
  const visible = $derived(range.at(cluster.present.at));
  const step = $derived(visible.to - visible.from < 10_000 ? 250 : 1_000);
  /** The charts of a young cluster begin with its first sample. */
  const first = $derived(Math.min(cluster.bounds.metricsFrom ?? -Infinity, visible.to - 30_000));
  const from = $derived(Math.floor(Math.max(visible.from, first) / step) * step);
  const to = $derived(Math.floor(visible.to / step) * step);
  const span = $derived({ from, to });
  /** A string, so that an equal list of nodes does not cause an update. Nodes that were removed long ago have no line. */
  const ids = $derived(
    cluster.history.ids
      .filter((id) => (cluster.history.nodes.get(id)?.metrics.last?.t ?? 0) >= from)
      .join(' '),
  );
  const order = $derived(ids === '' ? [] : ids.split(' '));
  const chosen = $derived.by(() => {
    const names = router.params.of?.split(',') ?? [];
    const found = order.filter((node) => names.includes(node));
    return found.length === 0 ? null : found;
  });
  const times = $derived(timesOf(span, most));
  const leaders = $derived.by(() => {
    const periods = leaderPeriodsOf(timelineOf(untrack(() => cluster.history)), span);
    return times.map((t) => periods.findLast((period) => period.from <= t)?.leader ?? null);
  });
  const all = $derived(allCurves(chosen ?? []));
  const messages = $derived.by(() => {
    const samples = [...cluster.history.nodes.values()].map(({ metrics }) => metrics.at(to));
    const types = samples.flatMap((one) => (one ? Object.keys(one.sample.sent) : []));
    return [...new Set([...types, ...(message === null ? [] : [message])])].sort();
  });
  const empty = $derived(
    [...cluster.history.nodes.values()].every(
      ({ metrics }) => metrics.between(from, to).length === 0,
    ),
  );

  function allCurves(nodes: readonly string[]) {
    const history = untrack(() => cluster.history);
    const [period, selection] = [{ times, leaders }, { quantile, message } as const];
    return new Map(shown.map((one) => [one, curvesOf(history, one, nodes, period, selection)]));
  }

  function save(): void {
    const name = `quorate-metrics-${new Date(to).toISOString().slice(0, 19)}.csv`;
    download(new Blob([csvOf(allCurves(chosen ?? order))], { type: 'text/csv' }), name);
  }
</script>

<header>
  <h1>Metrics</h1>
  <div class="tools">
    <label class="field">
      Latencies
      <select
        value={quantile}
        onchange={({ currentTarget: { value } }) =>
          router.set({ q: value === 'p99' ? null : value })}
      >
        {#each ['p99', 'p50'] as const as one (one)}
          <option value={one}>{metricWords.quantiles[one]}</option>
        {/each}
      </select>
    </label>
    <label class="field">
      Messages
      <select
        value={message ?? ''}
        onchange={({ currentTarget: { value } }) =>
          router.set({ message: value === '' ? null : value })}
      >
        <option value="">all types</option>
        {#each messages as type (type)}
          <option value={type}>{type}</option>
        {/each}
      </select>
    </label>
    <button
      type="button"
      class="button"
      aria-pressed={asTable}
      onclick={() => router.set({ as: asTable ? null : 'table' })}
    >
      Table
    </button>
    <button type="button" class="button" onclick={save}>Save as CSV</button>
  </div>
</header>

<div class="filter">
  <Filter
    label="Nodes"
    noneLabel="Cluster"
    options={order}
    {chosen}
    choose={(names: string | null) => router.set({ of: names })}
  />
  {#if !asTable}<p class="eyebrow">
      Select nodes to add their lines; gold means leader. Click to go to a moment, drag to zoom in.
    </p>{/if}
</div>

{#if empty}
  <p class="card note">
    No data in this period. Nodes keep their last minutes, unless they have an older version.
  </p>
{:else if asTable}
  <FigureTable {all} />
{:else}
  <div class="charts">
    {#each [...all] as [measure, curves] (measure)}
      {#if measure === 'size' || measure === 'committed'}<h2>
          {metricWords.sections[measure]}
        </h2>{/if}
      <MetricChart {measure} {curves} {span} {leaders} nodes={order} />
    {/each}
  </div>
{/if}

{#if !backend().isSimulated && !cluster.recording}
  <p class="tools eyebrow prometheus">
    Prometheus:
    {#each order.flatMap((node) => cluster.addressOf(node) ?? []) as { id, url } (id)}
      <a
        class="button"
        href="{url}/metrics"
        target="_blank"
        rel="noreferrer"
        aria-label="Metrics of {id} in Prometheus format"
      >
        {id}
      </a>
    {/each}
  </p>
{/if}

<style>
  header,
  .tools,
  .filter {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--space-2) var(--space-3);
  }

  header,
  .filter {
    justify-content: space-between;
    margin-bottom: var(--space-3);
  }

  label {
    grid-auto-flow: column;
    align-items: center;
  }

  .button[aria-pressed='true'] {
    border-color: var(--ink);
    background: var(--ink);
    color: var(--surface);
  }

  .prometheus {
    margin-top: var(--space-3);
  }

  h2 {
    grid-column: 1 / -1;
  }

  .note {
    padding: var(--space-4);
  }

  .charts {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(clamp(30%, 19rem, 100%), 1fr));
    gap: var(--space-3);
    margin-top: var(--space-2);
  }
</style>
