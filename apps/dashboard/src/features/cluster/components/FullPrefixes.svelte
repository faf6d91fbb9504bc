<script lang="ts">
  import { useAccess, useCluster } from '../../../state/context.js';
  import { href } from '../../../state/route.js';
  import { firstAndRestAre } from '../../../text/phrases.js';

  const access = useAccess();
  const cluster = useCluster();
  // With a scoped token, the page does not follow the limits.
  const prefixes = $derived(access.scope ? [] : cluster.history.room.fullPrefixes);
</script>

{#if prefixes.length > 0}
  <p class="warning" data-testid="full-prefixes" style:overflow-wrap="anywhere">
    The prefix {firstAndRestAre(prefixes, 'full')}: writes that add data there are rejected.
    <a href={href('data', null, { show: 'storage' })} style:color="inherit">Show limits</a>
  </p>
{/if}
