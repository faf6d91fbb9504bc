<script lang="ts">
  import { type Curves, summariesOf } from '../logic/curves.js';
  import { definitions, type Measure } from '../logic/measures.js';
  import { useI18n } from '../../../state/context.js';
  import ScrollArea from '../../../ui/ScrollArea.svelte';
  import { figureText } from './figures.js';

  /** The same as the charts, in figures. */
  const { all }: { all: ReadonlyMap<Measure, Curves> } = $props();

  const i18n = useI18n();
  const words = $derived(i18n.t.metrics);
  const figures = ['last', 'lowest', 'median', 'highest'] as const;
</script>

<div class="card">
  <ScrollArea name={words.table}>
    <table>
      <thead>
        <tr>
          <th scope="col">{i18n.t.shell.pages.metrics}</th>
          <th scope="col">{words.node}</th>
          <th scope="col">{words.now}</th>
          <th scope="col">{words.lowest}</th>
          <th scope="col">{words.median}</th>
          <th scope="col">{words.highest}</th>
        </tr>
      </thead>
      {#each [...all] as [measure, curves] (measure)}
        {@const unit = definitions[measure].unit}
        {@const rows = summariesOf(curves)}
        <tbody>
          {#each rows as row, at (row.node)}
            <tr>
              {#if at === 0}
                <th scope="rowgroup" rowspan={rows.length}>
                  {words.names[measure]} <small>{words.units[unit]}</small>
                </th>
              {/if}
              <th scope="row" class="mono">{row.node}</th>
              {#each figures as figure (figure)}
                <td class="mono">{figureText(row[figure], unit)}</td>
              {/each}
            </tr>
          {/each}
        </tbody>
      {/each}
    </table>
  </ScrollArea>
</div>

<style>
  div {
    padding: var(--space-3) var(--space-4);
  }

  th,
  td {
    padding: 0.1875rem var(--space-3) 0.1875rem 0;
    font-weight: 400;
    text-align: right;
    vertical-align: top;
    white-space: nowrap;
  }

  th {
    text-align: left;
  }

  thead th,
  small {
    color: var(--ink-faint);
    font-size: var(--text-s);
  }

  thead th:nth-child(n + 3) {
    text-align: right;
  }

  tbody {
    border-top: 1px solid var(--line);
  }
</style>
