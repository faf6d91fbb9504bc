<script lang="ts">
  import { isLostPermanently } from '../../history/cluster/volumes.js';
  import { useAccess, useCluster, useOverlay } from '../../state/context.js';
  import { list, verb } from '../../text/phrases.js';
  import CopyButton from '../../ui/CopyButton.svelte';
  import Dialog from '../../ui/Dialog.svelte';
  import { foreignMembers, recoverySteps, type RepairStep, votersToStart } from './logic/repair.js';

  /** The next step after a loss of quorum that the page cannot repair itself. */
  const access = useAccess();
  const cluster = useCluster();
  const overlay = useOverlay();
  const { present } = $derived(cluster);
  const { clusterId } = cluster.present.configuration;
  const toStart = $derived(votersToStart(present));
  const isLost = $derived(isLostPermanently(present));
  const offered = $derived(recoverySteps(present, cluster.machine));
  /** The steps stop the nodes from which they were derived, so they must not follow the cluster. */
  let steps = $state.raw<readonly RepairStep[] | null>(null);
  const hasLeader = $derived(present.leadership.confirmed);
</script>

<Dialog title="How to repair" onclose={overlay.close}>
  <section>
    {#if hasLeader && (steps === null || present.configuration.clusterId === clusterId)}
      <p role="status">The cluster has a leader again, and needs no recovery.</p>
    {:else if steps}
      <p class="warning">
        A recovery loses the writes that only the other nodes have, applies uncommitted ones, and
        ends all leases.
      </p>
      <ol>
        {#each steps as { text, commands } (text)}
          <li>
            {text}
            {#if commands}
              <div>
                <pre>{commands.join('\n')}</pre>
                <CopyButton text={commands.join('\n')} name="Copy: {commands[0]}" />
              </div>
            {/if}
          </li>
        {/each}
      </ol>
      {#if access.role !== null}<p>Set QUORATE_TOKEN to an operator’s token first.</p>{/if}
    {:else}
      {#if toStart.length > 0}
        <p>
          <b>Start {list(toStart)} with {verb(toStart, 'its', 'their')} data.</b>
          {isLost
            ? 'Too few voters have data for a quorum, but a recovery should start from the newest log.'
            : 'Once a majority of the voters runs and is connected, the cluster continues, and loses nothing.'}
        </p>
      {:else if isLost}
        <p><b>Too few voters have their data, so the quorum is lost permanently.</b></p>
      {:else}
        <p><b>Enough voters run. Repair their network or their disks.</b> Do not recover.</p>
      {/if}
      {#if offered === null && (isLost || toStart.length > 0)}
        <p>
          A recovery needs a member with data. If none is left, restore a backup: see
          <code>npx quorate restore --help</code>.
        </p>
      {/if}
      {#if foreignMembers(present).length === 0}
        {#if toStart.length > 0}
          <p>If a volume is beyond repair, wipe it. Without a majority, the page offers Recover.</p>
        {/if}
      {:else if offered && (isLost || toStart.length > 0)}
        <p>
          {#if !isLost}
            Recover only if their data is permanently lost, and never if they run behind a
            partition.
          {/if}
          This dashboard does not run {list(foreignMembers(present))}, so the recovery is manual.
        </p>
        <button type="button" class="button" onclick={() => (steps = offered)}>
          Show the recovery’s commands
        </button>
      {/if}
    {/if}
  </section>
</Dialog>

<style>
  section,
  ol {
    display: grid;
    gap: var(--space-3);
    justify-items: start;
    overflow-wrap: anywhere;
  }

  ol {
    justify-items: stretch;
    margin: 0;
    padding-left: var(--space-5);
    list-style: decimal;
  }

  div {
    display: flex;
    align-items: start;
    gap: var(--space-2);
    margin-top: var(--space-1);
    overflow-wrap: normal;
  }

  pre {
    flex: 1;
    margin: 0;
    white-space: pre-wrap;
    overflow-wrap: anywhere;
    user-select: all;
  }
</style>
