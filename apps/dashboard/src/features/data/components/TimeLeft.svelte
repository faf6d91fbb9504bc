<script lang="ts">
  import { duration } from '../../../text/notation.js';
  import { useCluster } from '../../../state/context.js';

  /** Counts down to a page time. A key or lease stays a little longer: until the entry that ends it is committed. */
  const { until }: { until: number } = $props();

  const cluster = useCluster();
  const leftMs = $derived(until - cluster.present.at);
</script>

<span data-field="time-left">
  <!-- The cluster's time does not advance without a leader. -->
  {#if !cluster.present.leadership.confirmed}
    at an unknown time
  {:else}
    {leftMs > 0 ? `in ${duration(Math.max(1_000, leftMs))}` : 'now'}
  {/if}
</span>
