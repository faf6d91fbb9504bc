<script lang="ts">
  import type { Span } from '../../../history/recording/kept-record.js';
  import { failoversOf, type Failover } from '../logic/failovers.js';
  import { quantile } from '../../../history/metrics/quantile.js';
  import type { Timeline } from '../../../history/timeline/timeline.js';
  import { duration } from '../../../i18n/notation.js';
  import { useCluster, useI18n } from '../../../state/context.js';

  /** How long the cluster was without a leader: median and p99 of each phase. */
  const { timeline, span }: { timeline: Timeline; span: Span } = $props();

  const cluster = useCluster();
  const i18n = useI18n();
  const words = $derived(i18n.t.timeline.failovers);
  const seen = $derived(
    failoversOf(cluster.history, timeline).filter(({ t }) => t >= span.from && t <= span.to),
  );
  const unplanned = $derived(seen.filter(({ planned }) => !planned));
  const parts = $derived([
    { name: words.detection, of: figures('detectionMs') },
    { name: words.election, of: figures('electionMs') },
    { name: words.commit, of: figures('commitMs') },
    { name: words.total, of: figures('totalMs') },
  ]);

  function figures(part: keyof Failover): number[] {
    return unplanned.flatMap((one) => {
      const ms = one[part];
      return typeof ms === 'number' ? [ms] : [];
    });
  }

  const told = (ms: number | null) => (ms === null ? '–' : duration(ms));
</script>

<section class="card" aria-labelledby="failovers-title">
  <h2 id="failovers-title">{words.title}</h2>
  {#if seen.length === 0}
    <p class="eyebrow">{words.none}</p>
  {:else}
    <dl>
      {#each parts as { name, of } (name)}
        <div>
          <dt>{name}</dt>
          <dd><b>{told(quantile(of, 0.5))}</b> {words.median}</dd>
          <dd><b>{told(quantile(of, 0.99))}</b> {words.p99}</dd>
        </div>
      {/each}
    </dl>
    <p class="eyebrow">{words.of(unplanned.length, seen.length - unplanned.length)} {words.seen}</p>
  {/if}
</section>

<style>
  section {
    display: grid;
    gap: var(--space-3);
    padding: var(--space-3) var(--space-4);
  }

  dl {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(10rem, 100%), 1fr));
    gap: var(--space-3) 0;
  }

  dl div {
    padding: 0 var(--space-3);
    border-left: 1px solid var(--line);
  }

  dt {
    color: var(--ink-faint);
    font-size: var(--text-s);
  }

  dd {
    color: var(--ink-faint);
    font-size: var(--text-s);
  }

  b {
    color: var(--ink);
    font-size: var(--text-l);
    font-weight: 620;
  }
</style>
