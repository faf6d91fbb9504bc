<script lang="ts">
  import { useCluster, useI18n } from '../../../state/context.js';
  import { lineStyle } from './line-style.js';

  /** Which line belongs to which node, with links to the nodes' Prometheus metrics. */
  const { nodes }: { nodes: readonly string[] } = $props();

  const cluster = useCluster();
  const i18n = useI18n();
  const words = $derived(i18n.t.metrics);
</script>

<ul aria-label={words.nodes}>
  {#each nodes as node (node)}
    {@const { colour, dash } = lineStyle(node)}
    {@const url = cluster.addressOf(node)?.url}
    <li>
      <svg width="34" height="8" viewBox="0 0 34 8" aria-hidden="true">
        <path d="M1 4H33" style:stroke="var({colour})" stroke-dasharray={dash.join(' ')} />
      </svg>
      <span class="mono">{node}</span>
      {#if url}
        <a
          href="{url}/metrics"
          target="_blank"
          rel="noreferrer"
          aria-label={words.prometheusOf(node)}
        >
          /metrics
        </a>
      {/if}
    </li>
  {/each}
</ul>

<style>
  ul {
    display: flex;
    flex-wrap: wrap;
    gap: var(--space-1) var(--space-4);
  }

  li {
    display: flex;
    align-items: center;
    gap: var(--space-2);
    min-height: 1.5rem;
  }

  path {
    fill: none;
    stroke-width: 2.5;
  }

  a {
    color: var(--ink-soft);
    font-size: var(--text-s);
    line-height: 1.5rem;
  }
</style>
