<script lang="ts">
  import CopyButton from '../../../ui/CopyButton.svelte';
  import { compare, onlyVaried } from '../logic/compare.js';
  import { subjectsOf } from '../logic/subject.js';
  import { useCluster, useI18n, useRouter } from '../../../state/context.js';
  import ComparedCell from './ComparedCell.svelte';
  import NodeHeading from './NodeHeading.svelte';

  /** Compares the nodes: a row for each variable, a column for each node. Differences from the leader are marked. */
  const cluster = useCluster();
  const i18n = useI18n();
  const router = useRouter();
  const t = $derived(i18n.t.nodes);
  const subjects = $derived(
    subjectsOf(cluster.view, (id) => cluster.history.metricsAt(id, cluster.view.at)),
  );
  const all = $derived(compare(subjects));
  const varied = $derived(onlyVaried(all));
  const variedOnly = $derived(router.params.only === 'varied');
  const sections = $derived(variedOnly ? varied : all);
  const nodes = $derived(new Map(cluster.view.nodes.map((node) => [node.id, node])));
</script>

{#if subjects.length === 0}
  <p class="card none">{t.noNodes}</p>
{:else}
  <div class="tools">
    <label>
      <input
        type="checkbox"
        checked={variedOnly}
        onchange={() => router.set({ only: variedOnly ? null : 'varied' })}
      />
      {t.onlyVaried}
    </label>
    <ul class="legend">
      <li><b class="odd" aria-hidden="true">≠</b> {t.legend.odd}</li>
      <li><b aria-hidden="true">≠</b> {t.legend.varied}</li>
      <li><b class="old" aria-hidden="true">12</b> {t.legend.old}</li>
    </ul>
    <CopyButton
      text={JSON.stringify({ at: cluster.view.at, nodes: subjects }, null, 2)}
      name={t.copy}
    />
  </div>
  <!-- Only an element that takes the focus can be scrolled by keyboard. -->
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <div class="scroller card" role="region" aria-label={t.comparison} tabindex="0">
    <table style:--nodes={subjects.length}>
      <caption class="hidden-text">{t.comparison}</caption>
      <thead>
        <tr>
          <th scope="col" class="corner">{t.variable}</th>
          {#each subjects as { node } (node.id)}
            <th scope="col" class={{ leads: node.leads }}><NodeHeading {node} /></th>
          {/each}
        </tr>
      </thead>
      {#each sections as section (section.id)}
        <tbody>
          <tr class="section">
            <th scope="rowgroup" colspan={subjects.length + 1}>
              <span>{t.sections[section.id]}</span>
            </th>
          </tr>
          {#each section.rows as row (row.id)}
            <tr data-row={row.id}>
              <th scope="row">
                {t.rows[row.id]}
                {#if row.varied}
                  <span class="flag" aria-hidden="true">≠</span>
                  <span class="hidden-text">({t.varied})</span>
                {/if}
              </th>
              {#each row.cells as cell (cell.node)}
                <ComparedCell {cell} live={nodes.get(cell.node)?.liveness === 'live'} />
              {/each}
            </tr>
          {/each}
        </tbody>
      {/each}
    </table>
    {#if sections.length === 0}
      <p class="none">{t.nothingVaries}</p>
    {/if}
  </div>
{/if}

<style>
  .tools {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--space-2) var(--space-5);
    margin-bottom: var(--space-3);
  }

  label {
    display: flex;
    align-items: center;
    gap: var(--space-2);
    min-height: 1.5rem;
    cursor: pointer;
  }

  .legend {
    display: flex;
    flex: 1 1 16rem;
    flex-wrap: wrap;
    gap: 0 var(--space-4);
    color: var(--ink-faint);
    font-size: var(--text-s);
  }

  .legend b {
    font-weight: 600;
  }

  .legend .odd {
    color: var(--warn);
  }

  .legend .old {
    font-style: italic;
    font-weight: 400;
  }

  .scroller {
    max-height: calc(100dvh - 11.75rem);
    overflow: auto;
    overscroll-behavior: contain;
  }

  table {
    min-width: 100%;
    border-collapse: separate;
    border-spacing: 0;
  }

  th {
    padding: 0.1875rem var(--space-3);
    background: var(--surface);
    color: var(--ink-soft);
    font-weight: 400;
    text-align: left;
    white-space: nowrap;
  }

  thead th {
    position: sticky;
    top: 0;
    z-index: 1;
    padding-block: var(--space-2);
    border-bottom: 1px solid var(--line);
    vertical-align: top;
  }

  thead .leads {
    box-shadow: inset 0 2px 0 var(--leader);
  }

  .corner,
  tbody th {
    position: sticky;
    left: 0;
    z-index: 1;
    border-right: 1px solid var(--line);
  }

  .corner {
    z-index: 2;
  }

  .section th {
    padding-top: var(--space-3);
    border-right: 0;
    color: var(--ink);
    font-size: var(--text-s);
    font-weight: 600;
  }

  .section span {
    position: sticky;
    left: var(--space-3);
  }

  tr:hover > th[scope='row'] {
    background: var(--inset);
  }

  .flag {
    float: right;
    margin-left: var(--space-2);
    color: var(--ink);
    font-weight: 600;
  }

  .none {
    padding: var(--space-5);
    color: var(--ink-soft);
  }

  @media (max-width: 44rem) {
    th {
      padding-inline: var(--space-2);
    }

    tbody th[scope='row'],
    .corner {
      max-width: 9rem;
      white-space: normal;
    }
  }
</style>
