<script lang="ts">
  import { href } from '../../../state/route.js';
  import { useCluster, useI18n, useNodeCommands } from '../../../state/context.js';
  import NodeRow from './NodeRow.svelte';

  /** All nodes. Differences from the leader are marked with a symbol. */
  const cluster = useCluster();
  const i18n = useI18n();
  const nodeCommands = useNodeCommands();
  const words = $derived(i18n.t.overview);
  const { nodes } = $derived(cluster.view);
  const problems = $derived(
    nodes.flatMap(({ id }) => {
      const problem = nodeCommands.problem(id);
      return problem ? [{ id, said: i18n.t.failure.explain(problem) }] : [];
    }),
  );
</script>

<section class="card" aria-labelledby="nodes-title">
  <header>
    <h2 id="nodes-title">{words.nodes}</h2>
    <a class="button" href={href('nodes')}>{words.compare}</a>
    <a class="button" href={href('nodes')}>{words.members}</a>
  </header>
  <!-- Only an element that takes the focus can be scrolled by keyboard. -->
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <div class="scroller" tabindex="0" role="group" aria-labelledby="nodes-title">
    <table>
      <thead>
        <tr>
          <th scope="col">{words.node}</th>
          <th scope="col">{words.role}</th>
          <th scope="col" class="number">{i18n.t.verdict.term}</th>
          <th scope="col" class="number">{words.commit}</th>
          <th scope="col" class="number">{words.applied}</th>
          <th scope="col" class="number">{words.last}</th>
          <th scope="col" class="number">{words.contact}</th>
          <th scope="col">{words.process}</th>
          <th scope="col"><span class="hidden-text">{words.actions}</span></th>
        </tr>
      </thead>
      <tbody>
        {#each nodes as node (node.id)}
          <NodeRow {node} />
        {:else}
          <tr><td colspan="9" class="none">{words.noNodes}</td></tr>
        {/each}
      </tbody>
    </table>
  </div>
  {#each problems as { id, said } (id)}
    <p role="status" data-field="problem">{id}: {said}</p>
  {/each}
</section>

<style>
  header {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--space-2);
    padding: var(--space-2) var(--space-4);
  }

  h2 {
    margin-right: auto;
  }

  .scroller {
    /* What is hidden in a cell scrolls with it. */
    position: relative;
    overflow-x: auto;
  }

  .scroller:focus-visible {
    outline-offset: -2px;
  }

  table {
    white-space: nowrap;
  }

  th {
    padding: 0 var(--space-2) var(--space-1);
    color: var(--ink-faint);
    font-size: var(--text-s);
    font-weight: 400;
    text-align: left;
  }

  th:first-child {
    position: sticky;
    left: 0;
    background: var(--surface);
    padding-left: var(--space-4);
  }

  .number {
    text-align: right;
  }

  .none {
    padding: var(--space-2) var(--space-4) var(--space-4);
    color: var(--ink-faint);
  }

  p {
    padding: var(--space-2) var(--space-4);
    border-top: 1px solid var(--line);
    background: var(--crit-wash);
    color: var(--crit);
  }
</style>
