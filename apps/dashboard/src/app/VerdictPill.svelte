<script lang="ts">
  import { useEmbedding } from '../embedding.js';
  import { href } from '../state/route.js';
  import type { Health } from '../history/cluster/verdict.js';
  import { useCluster } from '../state/context.js';
  import { headlineText, healthNames } from '../text/verdict.js';

  /** The verdict as a word. It leads to the Cluster page, which has the cause and the next step. */
  const cluster = useCluster();
  const embedding = useEmbedding();

  const { verdict } = $derived(cluster.view);
  const health = $derived(embedding.alarm ? 'damaged' : verdict.health);
  const questionMark = 'M5.5 5.5A2.5 2.5 0 1 1 8 8V9.5M8 12.5V12.7';
  const symbols: Record<Health | 'damaged', { tone: string; path: string }> = {
    healthy: { tone: 'ok', path: 'M3.5 8.5 6.5 11.5 12.5 4.5' },
    'at-risk': { tone: 'warn', path: 'M8 2.5 14 13H2ZM8 6.5V9.5M8 11.2V11.4' },
    'no-leader': { tone: 'crit', path: 'M8 3.5V9M8 12V12.3' },
    'quorum-lost': { tone: 'crit', path: 'M4 4 12 12M12 4 4 12' },
    full: { tone: 'crit', path: 'M3.5 3.5H12.5V12.5H3.5ZM3.5 6.5H12.5M3.5 9.5H12.5' },
    unknown: { tone: 'warn', path: questionMark },
    'no-quorum-seen': { tone: 'crit', path: questionMark },
    damaged: { tone: 'crit', path: 'M9 2 5 8.5H11L7 14' },
    disconnected: { tone: 'crit', path: 'M2.5 8H6M10 8H13.5M8 3V13' },
    empty: { tone: 'none', path: 'M3.5 8H12.5' },
    connecting: { tone: 'none', path: 'M3 8H3.2M8 8H8.2M13 8H13.2' },
  };
  const symbol = $derived(symbols[health]);
</script>

<a
  href={href('cluster')}
  title={embedding.alarm ?? headlineText(verdict.headline)}
  class={['pill', symbol.tone]}
  data-field="health"
  data-health={health}
>
  <svg width="14" height="14" viewBox="0 0 16 16" aria-hidden="true">
    <path d={symbol.path} />
  </svg>
  <span>{healthNames[health]}</span>
</a>

<style>
  .pill {
    display: inline-flex;
    align-items: center;
    gap: 0.375rem;
    min-width: 0;
    min-height: 1.625rem;
    padding: 0 0.625rem 0 0.5rem;
    border: 1px solid currentColor;
    border-radius: 999px;
    color: var(--ink-soft);
    font-size: var(--text-s);
    font-weight: 600;
    text-decoration: none;
    white-space: nowrap;
  }

  .pill:hover {
    filter: brightness(0.93);
  }

  svg {
    flex: none;
  }

  path {
    fill: none;
    stroke: currentColor;
    stroke-width: 2;
    stroke-linecap: round;
    stroke-linejoin: round;
  }

  .ok {
    color: var(--ok);
  }

  .warn {
    background: var(--warn-wash);
    color: var(--warn);
  }

  .crit {
    background: var(--crit-wash);
    color: var(--crit);
  }

  span {
    overflow: hidden;
    text-overflow: ellipsis;
  }
</style>
