<script lang="ts">
  import { type Progress, sizeText } from '@quorate/contract';
  import { backend } from '../../../api/backend.js';
  import { catchUpOf } from '../../../history/cluster/catch-up.js';
  import { nodeStateOf } from '../../../history/cluster/node-state.js';
  import type { NodeView } from '../../../history/cluster/node-view.js';
  import { useCluster } from '../../../state/context.js';
  import { href } from '../../../state/route.js';
  import { livenessNames, stateNames } from '../../../text/cluster.js';
  import { duration, integer } from '../../../text/notation.js';
  import Glyph from '../../../ui/Glyph.svelte';
  import NodeActions from '../../../ui/NodeActions.svelte';
  import ScrollArea from '../../../ui/ScrollArea.svelte';
  import CatchUpBar from './CatchUpBar.svelte';

  /** A row for each node, with its actions. */
  const { nodes }: { nodes: readonly NodeView[] } = $props();

  const cluster = useCluster();
  const { isSimulated } = backend();
  const { at, availability, configuration } = $derived(cluster.view);
  const leader = $derived(
    cluster.view.nodes.find(({ leads, liveness }) => leads && liveness === 'live')?.status,
  );
  /** From the same report as the match indexes. With a later one, all followers could seem to lack a committed entry. */
  const reportedCommit = $derived(leader && frameOf(leader.id)?.status.commitIndex);

  function frameOf(id: string) {
    return cluster.history.nodes.get(id)?.frames.at(at)?.frame;
  }

  function contactText({ lastContactMs }: Progress): string {
    if (lastContactMs === null) return 'not in this term';
    return lastContactMs < 1_000 ? 'now' : `${duration(lastContactMs)} ago`;
  }
</script>

{#snippet role(node: NodeView)}
  {const { id, liveness, membership } = $derived(node)}
  {const { word } = $derived(nodeStateOf(node))}
  <span data-field="role">{stateNames[word]}</span>
  {#if configuration.leaving.some((member) => member.id === id)}
    <small>leaving</small>
  {:else if word === 'removed' && liveness !== 'live'}
    <small>{livenessNames[liveness]}</small>
  {:else if membership !== 'voter' && membership !== 'unknown' && membership !== word}
    <small>{stateNames[membership].toLowerCase()}</small>
  {/if}
  {#if availability.critical.includes(id)}<small class="warning">needed for the quorum</small>{/if}
{/snippet}

{#snippet replication({ id, membership, differs, status: reported }: NodeView)}
  {const status = $derived(membership === 'blank' ? null : reported)}
  {const progress = $derived(leader?.peers.find((peer) => peer.id === id))}
  <td data-label="Term" class={['reported', { warning: differs.term }]}>
    {status?.term ?? '–'}{differs.term && leader ? ` (leader: ${leader.term})` : ''}
  </td>
  <td data-label="Commit index" class="reported">{status ? integer(status.commitIndex) : '–'}</td>
  <td data-label="Replication">
    {#if leader && progress}
      <CatchUpBar
        catchUp={catchUpOf(progress, reportedCommit ?? leader.commitIndex, status?.commitIndex)}
        name={id}
      />
    {:else}
      –
    {/if}
  </td>
  <td data-label="Last contact">
    {progress ? contactText(progress) : '–'}
  </td>
{/snippet}

{#snippet process({ id, url, liveness }: NodeView)}
  {const member = $derived(configuration.members.find((one) => one.id === id))}
  {const sample = $derived(cluster.history.metricsAt(id, at))}
  <!-- Just after a restart, the latest sample is still that of the former process. -->
  {const running = $derived(
    liveness === 'live' && sample?.run === frameOf(id)?.run ? sample?.process : null,
  )}
  <td data-label="Version" class="reported">{sample?.process.version ?? '–'}</td>
  <td data-label="Uptime">{running ? duration(running.uptimeMs) : '–'}</td>
  <td data-label="Memory">{running?.rssBytes ? sizeText(running.rssBytes) : '–'}</td>
  <td data-label="Address" class="address">
    {url ?? '–'}
    {#if member}<small>peer: {member.address}</small>{/if}
  </td>
{/snippet}

<div class="card">
  <ScrollArea name="Table of nodes">
    <table class="rows">
      <thead>
        <tr>
          <th scope="col">Node</th>
          <th scope="col">Role</th>
          <th scope="col">Term</th>
          <th scope="col">Commit index</th>
          <th scope="col">Replication</th>
          <th scope="col">Last contact</th>
          {#if !isSimulated}
            <th scope="col">Version</th>
            <th scope="col">Uptime</th>
            <th scope="col">Memory</th>
            <th scope="col">Address</th>
          {/if}
          <th scope="col">Actions</th>
        </tr>
      </thead>
      <tbody>
        {#each nodes as node (node.id)}
          <tr
            class={{ outdated: node.liveness !== 'live' }}
            data-node={node.id}
            data-membership={node.membership}
            tabindex="-1"
          >
            <th scope="row">
              <a class="mono" href={href('nodes', node.id)}>
                <Glyph shape={nodeStateOf(node).shape} size={16} />{node.id}
              </a>
            </th>
            <td class="role">{@render role(node)}</td>
            {@render replication(node)}
            {#if !isSimulated}{@render process(node)}{/if}
            <td class="actions"><NodeActions node={node.id} /></td>
          </tr>
        {/each}
      </tbody>
    </table>
  </ScrollArea>
</div>

<style>
  th,
  td {
    padding: var(--space-2) 0 var(--space-2) var(--space-4);
    vertical-align: middle;
    white-space: nowrap;
  }

  tr {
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

  small:not(.warning) {
    color: var(--ink-faint);
  }

  .outdated .reported {
    color: var(--ink-faint);
    font-style: italic;
  }

  .actions {
    width: 22rem;
  }

  /* Each row becomes a block of labelled values, so that its actions stay in sight. */
  @container page (max-width: 80rem) {
    thead {
      display: none;
    }

    tbody tr {
      display: grid;
      grid-template-columns: repeat(auto-fill, minmax(6.5rem, 1fr));
      gap: var(--space-2);
      padding: var(--space-2) var(--space-3) var(--space-3);
    }

    tbody tr:first-child {
      border-top: 0;
    }

    th,
    td {
      padding: 0;
      white-space: normal;
      overflow-wrap: anywhere;
    }

    [data-label]::before {
      content: attr(data-label);
      display: block;
      color: var(--ink-faint);
      font-size: var(--text-s);
      font-style: normal;
    }

    .role {
      grid-column: 2 / -1;
      align-self: center;
    }

    .address {
      grid-column: span 2;
    }

    .actions {
      grid-column: 1 / -1;
      width: auto;
    }
  }

  @container page (44rem <= width <= 80rem) {
    tbody tr {
      grid-template-columns: repeat(9, minmax(0, 1fr));
    }

    .role {
      grid-column: 2 / 5;
    }

    .actions {
      grid-area: 1 / 5 / 2 / -1;
    }
  }
</style>
