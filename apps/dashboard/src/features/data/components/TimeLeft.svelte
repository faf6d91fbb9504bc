<script lang="ts">
  import { duration } from '../../../i18n/notation.js';
  import { useCluster, useI18n } from '../../../state/context.js';

  /** Counts down to a page time. A key or lease stays a little longer: until the entry that ends it is committed. */
  const { until }: { until: number } = $props();

  const cluster = useCluster();
  const i18n = useI18n();
  const t = $derived(i18n.t.data);
  const leftMs = $derived(until - cluster.present.at);
</script>

<span data-field="time-left">
  <!-- The cluster's time does not advance without a leader. -->
  {#if !cluster.present.leadership.confirmed}{t.timeUnknown}
  {:else}{leftMs > 0 ? t.within(duration(Math.max(1_000, leftMs))) : t.due}{/if}
</span>
