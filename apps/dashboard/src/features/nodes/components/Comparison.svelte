<script lang="ts">
  import { backend } from '../../../api/backend.js';
  import type { NodeView } from '../../../history/cluster/node-view.js';
  import { integer } from '../../../text/notation.js';
  import { useCluster } from '../../../state/context.js';
  import CopyButton from '../../../ui/CopyButton.svelte';
  import ScrollArea from '../../../ui/ScrollArea.svelte';
  import { type Cell, compare } from '../logic/compare.js';
  import { factsOf } from '../logic/node-facts.js';
  import { figureInWords } from './figure-words.js';
  import { nodeWords } from '../words.js';

  /** All values of a node beside the leader's. Differences are marked. */
  const { nodes }: { nodes: readonly NodeView[] } = $props();

  const cluster = useCluster();
  const hiddenSections = backend().isSimulated ? ['process', 'resources'] : [];
  const { view } = $derived(cluster);
  const facts = $derived(
    factsOf({ ...view, nodes }, (id) => cluster.history.metricsAt(id, view.at)),
  );
  const all = $derived(compare(facts).filter(({ id }) => !hiddenSections.includes(id)));
</script>

{#snippet difference({ by }: Cell)}
  {@const distance = integer(Math.abs(by))}
  <small aria-hidden="true">{by === 0 ? '≠' : `${by < 0 ? '−' : '+'}${distance}`}</small>
  <span class="hidden-text">
    ({by === 0
      ? 'differs from the leader'
      : by < 0
        ? `${distance} behind the leader`
        : `${distance} ahead of the leader`})
  </span>
{/snippet}

<section aria-labelledby="details-title" style:--nodes={nodes.length}>
  <header>
    <h2 id="details-title">Details</h2>
    <CopyButton
      text={JSON.stringify({ at: view.at, nodes: facts }, null, 2)}
      name="Copy as JSON"
      label="Copy as JSON"
    />
  </header>
  <div class="sections">
    {#each all as section (section.id)}
      <div class="card">
        <ScrollArea name={nodeWords.sections[section.id]}>
          <table>
            <thead>
              <tr>
                <th scope="col">{nodeWords.sections[section.id]}</th>
                {#each nodes as { id, leads } (id)}
                  <th scope="col" class="mono">
                    {id}{leads ? ` (${nodeWords.states.leader})` : ''}
                  </th>
                {/each}
              </tr>
            </thead>
            <tbody>
              {#each section.rows as row (row.id)}
                <tr>
                  <th scope="row">{nodeWords.rows[row.id]}</th>
                  {#each row.cells as cell, at (cell.node)}
                    <td
                      class={{ marked: cell.isProblem, outdated: nodes[at]?.liveness !== 'live' }}
                      data-fact={row.id}
                      data-value={cell.figure?.value}
                      title={cell.figure?.kind === 'digest' ? cell.figure.value : null}
                    >
                      {figureInWords(cell.figure)}
                      {#if cell.differs}{@render difference(cell)}{/if}
                    </td>
                  {/each}
                </tr>
              {/each}
            </tbody>
          </table>
        </ScrollArea>
      </div>
    {/each}
  </div>
</section>

<style>
  header {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--space-4);
    margin-block: var(--space-2) var(--space-3);
  }

  h2 {
    flex: 1;
  }

  .sections {
    columns: calc(11rem + var(--nodes) * 9rem);
    column-gap: var(--space-4);
  }

  .card {
    margin-bottom: var(--space-4);
    break-inside: avoid;
  }

  /* Fixed, so that the columns do not move when a number changes. */
  table {
    min-width: calc(8rem + var(--nodes) * 6.5rem);
    table-layout: fixed;
  }

  th,
  td {
    padding: var(--space-1) var(--space-2);
    text-align: left;
    overflow-wrap: anywhere;
  }

  th:first-child {
    position: sticky;
    left: 0;
    width: clamp(8rem, 20cqw, 13rem);
    padding-left: var(--space-4);
    background: var(--surface) padding-box;
  }

  thead th {
    padding-block: var(--space-2);
    font-weight: 600;
  }

  tbody tr {
    border-top: 1px solid var(--line);
  }

  tbody th,
  small {
    color: var(--ink-soft);
    font-weight: 400;
  }

  .marked {
    background: var(--warn-wash);
  }

  .outdated {
    color: var(--ink-faint);
    font-style: italic;
  }
</style>
