<script lang="ts">
  import { clusterLine, type Curves, summariesOf } from '../logic/curves.js';
  import { definitions, type Measure } from '../logic/measures.js';
  import ScrollArea from '../../../ui/ScrollArea.svelte';
  import { figureText } from './figures.js';
  import { metricWords } from '../words.js';

  /** The same as the charts, in figures. */
  const { all }: { all: ReadonlyMap<Measure, Curves> } = $props();

  const figures = ['last', 'lowest', 'median', 'highest'] as const;
</script>

<div class="card">
  <ScrollArea name="Table">
    <table class="rows">
      <thead>
        <tr>
          <th scope="col">Metrics</th>
          <th scope="col">Node</th>
          {#each figures as figure (figure)}<th scope="col">{metricWords[figure]}</th>{/each}
        </tr>
      </thead>
      {#each [...all] as [measure, curves] (measure)}
        {@const { unit } = curves}
        {@const cluster = metricWords.combinations[definitions[measure].combination]}
        {@const rows = summariesOf(curves)}
        <tbody>
          {#each rows as row, at (row.node)}
            <tr>
              {#if at === 0}
                <th scope="rowgroup" rowspan={rows.length}>
                  {metricWords.names[measure]}
                  <span class="eyebrow">{metricWords.units[unit]}</span>
                </th>
              {/if}
              <th scope="row">{row.node === clusterLine ? cluster : row.node}</th>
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
    font-weight: 400;
    white-space: nowrap;
  }

  td,
  thead th:nth-child(n + 3) {
    text-align: right;
  }
</style>
