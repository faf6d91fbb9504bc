<script lang="ts">
  import { isQueueKey } from '@quorate/job-admin';
  import { href } from '../../../state/route.js';

  /** Shows nothing unless the key belongs to a queue, or the caller has found a queue. */
  const { key = '', hasQueue = false }: { key?: string; hasQueue?: boolean } = $props();
</script>

{#if hasQueue || isQueueKey(key)}
  <p class="warning" role="status" data-field="queue-warning">
    Changing the keys of a queue by hand can lose jobs or run them twice. See
    <a href={href('data', 'jobs')} style:color="inherit">Jobs</a>.
  </p>
{/if}
