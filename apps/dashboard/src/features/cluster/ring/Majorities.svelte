<script lang="ts">
  import { type NodeLog, termAt } from '../../../history/logs/node-log.js';
  import { useCluster } from '../../../state/context.js';

  /** In a joint configuration: the old and the new voters, and which of them have stored its entry (paper §6). */
  const { logs }: { logs: readonly NodeLog[] } = $props();

  const cluster = useCluster();

  const { nodes, availability } = $derived(cluster.view);
  const source = $derived(
    nodes.find(({ leads }) => leads) ?? nodes.find(({ status }) => status?.outgoing),
  );
  const index = $derived(source?.status?.configurationIndex ?? 0);

  function termOf(node: string | undefined): number | null {
    const log = logs.find(({ id }) => id === node);
    return log ? termAt(log, index) : null;
  }

  const hasEntry = (id: string) => termOf(id) !== null && termOf(id) === termOf(source?.id);
</script>

{#if availability.majorities.length > 1}
  <ul aria-label="Joint configuration: both majorities are needed">
    <!-- The new voters come first: the ring goes clockwise, so nodes that were added last are on its left. -->
    {#each availability.majorities as { voters, quorum }, at (at)}
      {const stored = $derived(voters.filter(hasEntry).length)}
      <li>
        <p>
          <b>{at === 0 ? 'New' : 'Old'}</b>
          {#each voters as id (id)}
            <span class={{ stored: hasEntry(id) }}>{id}{hasEntry(id) ? '✓' : ''}</span>
          {/each}
        </p>
        <p>#{index} on {stored} of {voters.length}: {stored >= quorum ? 'a' : 'no'} majority</p>
      </li>
    {/each}
  </ul>
{/if}

<style>
  ul {
    display: grid;
    grid-template-columns: 1fr 1fr;
    gap: var(--space-1);
    padding: var(--space-1);
    font-size: var(--text-s);
  }

  li {
    padding: var(--space-1);
    border-radius: var(--radius-s);
    background: color-mix(in srgb, var(--follower) 16%, var(--surface));
  }

  li:last-child {
    background: color-mix(in srgb, var(--warn) 16%, var(--surface));
  }

  p {
    display: flex;
    flex-wrap: wrap;
    justify-content: center;
    gap: 0 var(--space-1);
  }

  .stored {
    padding: 0 3px;
    border-radius: 4px;
    background: var(--ok);
    color: var(--surface);
  }
</style>
