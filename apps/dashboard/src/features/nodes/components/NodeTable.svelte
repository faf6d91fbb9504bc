<script lang="ts">
  import { catchUpOf } from '../../../history/cluster/catch-up.js';
  import { nodeStateOf } from '../../../history/cluster/node-state.js';
  import type { NodeView } from '../../../history/cluster/node-view.js';
  import { duration, integer } from '../../../text/notation.js';
  import { useCluster } from '../../../state/context.js';
  import { href } from '../../../state/route.js';
  import Glyph from '../../../ui/Glyph.svelte';
  import NodeActions from '../../../ui/NodeActions.svelte';
  import ScrollArea from '../../../ui/ScrollArea.svelte';
  import CatchUpBar from './CatchUpBar.svelte';
  import { stateNames } from '../../../text/cluster.js';
  import { nodeWords } from '../words.js';

  /** A row for each node, with its actions. */
  const { nodes }: { nodes: readonly NodeView[] } = $props();

  const cluster = useCluster();
  const { availability, configuration } = $derived(cluster.view);
  const leader = $derived(cluster.view.nodes.find(({ leads }) => leads)?.status);
  /** From the same report as the match indexes. With a later one, all followers could seem to lack a committed entry. */
  const reportedCommit = $derived(
    leader &&
      cluster.history.nodes.get(leader.id)?.frames.at(cluster.view.at)?.frame.status.commitIndex,
  );
</script>

{#snippet row(node: NodeView)}
  {@const { id, liveness, membership, differs, lastContactMs } = node}
  {@const shown = nodeStateOf(node)}
  {@const status = membership === 'blank' ? null : node.status}
  {@const progress = leader?.peers.find((peer) => peer.id === id)}
  {@const isLeaving = configuration.leaving.some((member) => member.id === id)}
  <tr
    class={{ outdated: liveness !== 'live' }}
    data-node={id}
    data-membership={membership}
    tabindex="-1"
  >
    <th scope="row">
      <a class="mono" href={href('nodes', id)}><Glyph shape={shown.shape} size={16} />{id}</a>
    </th>
    <td data-field="role">{stateNames[shown.word]}</td>
    <td>
      {#if isLeaving}leaving{:else if membership !== shown.word}{nodeWords.states[membership]}{/if}
      {#if availability.critical.includes(id)}<small class="warn">needed for the quorum</small>{/if}
    </td>
    <td class={['number', { warn: differs.term }]} data-label={nodeWords.rows.term}>
      {differs.term ? '≠ ' : ''}{status?.term ?? '–'}
    </td>
    <td class="number" data-label={nodeWords.rows.commitIndex}>
      {status ? integer(status.commitIndex) : '–'}
    </td>
    <td>
      {#if leader && progress}
        <CatchUpBar
          catchUp={catchUpOf(progress, reportedCommit ?? leader.commitIndex, status?.commitIndex)}
          name={id}
        />
      {/if}
    </td>
    <td class={{ detail: liveness === 'live' }} data-field="age">
      {lastContactMs === null
        ? 'never'
        : lastContactMs < 1_000
          ? 'now'
          : `${duration(lastContactMs)} ago`}
    </td>
    <td class="actions"><NodeActions node={id} /></td>
  </tr>
{/snippet}

<div class="card">
  <ScrollArea name="Table of nodes">
    <table>
      <thead>
        <tr>
          <th scope="col">Node</th>
          <th scope="col">{nodeWords.rows.role}</th>
          <th scope="col">{nodeWords.rows.membership}</th>
          <th scope="col" class="number">{nodeWords.rows.term}</th>
          <th scope="col" class="number">{nodeWords.rows.commitIndex}</th>
          <th scope="col">Replicated</th>
          <th scope="col">Last contact</th>
          <th scope="col">Actions</th>
        </tr>
      </thead>
      <tbody>
        {#each nodes as node (node.id)}{@render row(node)}{/each}
      </tbody>
    </table>
  </ScrollArea>
</div>

<style>
  th,
  td {
    padding: var(--space-2) 0 var(--space-2) var(--space-4);
    text-align: left;
    white-space: nowrap;
  }

  thead th {
    color: var(--ink-faint);
    font-size: var(--text-s);
    font-weight: 400;
  }

  tbody tr {
    border-top: 1px solid var(--line);
    outline-offset: -2px;
  }

  a {
    display: flex;
    align-items: center;
    gap: var(--space-2);
    min-height: var(--control);
    color: inherit;
  }

  small {
    display: block;
    font-size: var(--text-s);
  }

  .number {
    padding-right: var(--space-4);
    text-align: right;
  }

  .warn {
    color: var(--warn);
  }

  .outdated .number {
    color: var(--ink-faint);
    font-style: italic;
  }

  .actions {
    width: 33%;
  }

  /* Each row wraps, so that its actions stay in sight. */
  @container page (max-width: 52rem) {
    thead,
    .detail {
      display: none;
    }

    tbody tr {
      display: flex;
      flex-wrap: wrap;
      align-items: center;
      gap: var(--space-1) var(--space-3);
      padding: var(--space-2) var(--space-3);
    }

    tbody tr:first-child {
      border-top: 0;
    }

    th,
    td,
    .number {
      padding: 0;
    }

    .number::before {
      content: attr(data-label) ' ';
      color: var(--ink-faint);
    }

    td:nth-child(2) {
      flex: 1;
    }

    td:nth-child(n + 3):not(.number) {
      order: 1;
    }

    td:nth-child(3) {
      flex: 1 0 30%;
      color: var(--ink-soft);
    }

    .actions {
      width: 100%;
    }
  }
</style>
