<script lang="ts">
  import { visible } from '../../../text/visible.js';
  import AndMore from './AndMore.svelte';

  const { keys, total }: { keys: readonly string[]; total: number } = $props();
</script>

<div class="mono" hidden={total === 0}>
  {#each keys as key, at (at)}<p>{visible(key)}</p>{/each}
  <AndMore all={total} shown={keys} />
</div>

<style>
  div {
    padding: var(--space-2) var(--space-3);
    border-radius: var(--radius-s);
    background: var(--inset);
  }
</style>
