<script lang="ts">
  import { standingFaults } from '../../../history/faults/standing-faults.js';
  import { useCluster, useI18n } from '../../../state/context.js';
  import FaultLine from '../FaultLine.svelte';

  /** All faults in force. */
  const cluster = useCluster();
  const i18n = useI18n();
  const words = $derived(i18n.t.chaos.list);
  const faults = $derived(standingFaults(cluster.view));
</script>

<section class="card" aria-labelledby="faults-title">
  <h2 id="faults-title">{words.title}</h2>
  {#if faults.length === 0}
    <p class="eyebrow">{words.none}</p>
  {:else}
    <ul>
      {#each faults as fault (fault.key)}
        <li><FaultLine {fault} /></li>
      {/each}
    </ul>
  {/if}
  <p class="eyebrow">{words.restart}</p>
</section>

<style>
  section {
    display: grid;
    align-content: start;
    gap: var(--space-2);
    padding: var(--space-4);
  }
</style>
