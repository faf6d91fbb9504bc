<script lang="ts">
  import { figureInWords } from './figure-words.js';
  import type { NodeView } from '../../../history/cluster/cluster-view.js';
  import { beliefsOf } from '../logic/beliefs.js';
  import { useCluster, useI18n } from '../../../state/context.js';

  /** The cluster as this node sees it, compared with what the others report. */
  const { node }: { node: NodeView } = $props();

  const cluster = useCluster();
  const i18n = useI18n();
  const t = $derived(i18n.t.nodes);
  const beliefs = $derived(beliefsOf(node, cluster.view));
</script>

{#if beliefs.length > 0}
  <section class="card" aria-labelledby="beliefs-title">
    <h2 id="beliefs-title">{t.beliefs.title}</h2>
    <table>
      <thead>
        <tr>
          <td></td>
          <th scope="col">{t.beliefs.own(node.id)}</th>
          <th scope="col">{t.beliefs.cluster}</th>
        </tr>
      </thead>
      <tbody>
        {#each beliefs as { about, own, cluster, agrees } (about)}
          <tr class={{ odd: !agrees }} data-belief={about}>
            <th scope="row">{t.beliefs.about[about]}</th>
            <td class="mono">
              {figureInWords(own, t)}
              {#if !agrees}
                <small aria-hidden="true">≠</small>
                <span class="hidden-text">({t.beliefs.wrong})</span>
              {/if}
            </td>
            <td class="mono">{figureInWords(cluster, t)}</td>
          </tr>
        {/each}
      </tbody>
    </table>
  </section>
{/if}

<style>
  td {
    overflow-wrap: anywhere;
  }

  tbody th {
    color: var(--ink-soft);
  }

  .odd > * {
    background: var(--warn-wash);
  }

  .odd > :first-child {
    box-shadow: inset 2px 0 0 var(--warn);
  }

  small {
    color: var(--warn);
  }
</style>
