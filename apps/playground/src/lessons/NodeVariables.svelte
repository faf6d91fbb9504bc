<script lang="ts">
  import type { NodeView } from '@quorate/dashboard/cluster-parts';

  /** A node's state, with the names of the paper's figure 2. */
  const { node }: { node: NodeView } = $props();

  const { status } = $derived(node);
</script>

{#snippet variable(name: string, value: string | number, meaning: string)}
  <tr>
    <th scope="row" class="mono">{name}</th>
    <td class="mono">{value}</td>
    <td>{meaning}</td>
  </tr>
{/snippet}

{#if status && node.liveness === 'live'}
  <table>
    <tbody>
      {@render variable('currentTerm', status.term, 'the latest term it knows')}
      {@render variable('votedFor', status.votedFor ?? 'none', 'its vote in this term')}
      {@render variable('commitIndex', status.commitIndex, 'last known committed entry')}
    </tbody>
  </table>
  {#if status.peers.length > 0}
    <table class="mono peers">
      <tbody>
        <tr>
          <td></td>
          {#each status.peers as { id } (id)}<th scope="col">{id}</th>{/each}
        </tr>
        {#each ['next', 'match'] as const as field (field)}
          <tr>
            <th scope="row">{field}Index</th>
            {#each status.peers as peer (peer.id)}<td>{peer[field]}</td>{/each}
          </tr>
        {/each}
      </tbody>
    </table>
    <p>For each node: the next entry to send, and the last one that it has acknowledged.</p>
  {/if}
{:else}
  <p>{node.id} is down. Only its disk is left, with currentTerm, votedFor and the log.</p>
{/if}

<style>
  th,
  td,
  p {
    padding: 0 var(--space-2) 0 0;
    color: var(--ink-soft);
    font-weight: 400;
    text-align: left;
    vertical-align: baseline;
  }

  th[scope='row'] {
    width: 13ch;
  }

  td.mono,
  .peers td {
    color: var(--ink);
    font-weight: 600;
  }
</style>
