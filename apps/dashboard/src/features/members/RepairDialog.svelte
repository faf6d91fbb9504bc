<script lang="ts">
  import { isLostPermanently } from '../../history/cluster/volumes.js';
  import { useAccess, useCluster, useOverlay } from '../../state/context.js';
  import { list, verb } from '../../text/phrases.js';
  import CopyButton from '../../ui/CopyButton.svelte';
  import Dialog from '../../ui/Dialog.svelte';
  import { foreignMembers, votersToStart } from './logic/repair.js';
  import { returnedMembers } from './logic/repair-plan.js';
  import { recoveryPlan } from './repair-steps.js';
  import { useMembership } from './membership.svelte.js';

  /** The steps of a manual repair. Without one, the next step after a loss of quorum. */
  const access = useAccess();
  const cluster = useCluster();
  const membership = useMembership();
  const overlay = useOverlay();
  const { present } = $derived(cluster);
  const toStart = $derived(votersToStart(present));
  const isLost = $derived(isLostPermanently(present));
  const offered = $derived(recoveryPlan(cluster));
</script>

<Dialog title="How to repair" onclose={overlay.close}>
  <section>
    {#if membership.repair}
      {const returned = $derived(returnedMembers(membership.repair, present))}
      {#if returned.length > 0}
        <p role="alert">
          <b>These steps ignore the data of {list(returned)}, which may be newer.</b> Unless you
          have recovered a node, leave the repair, start all members with data, and begin again.
        </p>
      {/if}
      <p class="warning">{membership.repair.warning}</p>
      {#if access.role !== null}<p>Set QUORATE_TOKEN to an operator’s token first.</p>{/if}
      <ol>
        {#each membership.repair.steps as { text, commands } (text)}
          <li>
            {text}
            {#if commands?.length}
              <div>
                <pre>{commands.join('\n')}</pre>
                <CopyButton text={commands.join('\n')} name="Copy: {commands[0]}" />
              </div>
            {/if}
          </li>
        {/each}
      </ol>
    {:else if present.leadership.confirmed}
      <p role="status">The cluster has a leader, and needs no recovery.</p>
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
          For a recovery, start a member that has its data. Only if none has, restore a backup: see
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
            Recover only if {verb(toStart, 'its', 'their')} data is permanently lost, and never if
            {verb(toStart, 'it runs', 'they run')} behind a partition.
          {/if}
          This dashboard does not run {list(foreignMembers(present))}, so the recovery is manual.
        </p>
        <button type="button" class="button" onclick={() => (membership.repair = offered)}>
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
