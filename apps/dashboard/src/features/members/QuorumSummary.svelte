<script lang="ts">
  import { useCluster } from '../../state/context.js';
  import { count } from '../../text/phrases.js';
  import { memberWords } from './words.js';

  /** How many voters work and how many are needed; for both sets of voters in a joint configuration. */
  const cluster = useCluster();
  const { availability, verdict } = $derived(cluster.view);
  const { majorities, tolerance } = $derived(availability);
</script>

<p data-field="quorum">
  {#if verdict.health === 'empty'}
    No cluster yet. Make one node the first member; the others can join it.
  {:else if verdict.tolerance !== null}
    {majorities
      .map(({ working, voters, quorum }, at) => {
        const figures = `${working.length} of ${count(voters.length, 'voter')} working, ${quorum} needed.`;
        return majorities.length === 1
          ? figures
          : `${at === 0 ? 'New configuration' : 'Old configuration'} (${voters.join(', ')}): ${figures}`;
      })
      .join(' ')}
    <b class={{ problem: tolerance < 0, warning: tolerance === 0 }}>
      {memberWords.quorum.tolerance(tolerance)}
    </b>
  {/if}
</p>

<style>
  p {
    color: var(--ink-soft);
  }

  b {
    font-weight: 600;
  }
</style>
