<script lang="ts">
  import { integer } from '../../../text/notation.js';

  const { keys, total }: { keys: readonly string[]; total: number } = $props();
</script>

<ul class="mono" hidden={total === 0}>
  {#each keys as key, at (at)}<li>{key}</li>{/each}
  {#if total > keys.length}<li class="note">and {integer(total - keys.length)} more</li>{/if}
</ul>

<style>
  ul {
    padding: var(--space-2) var(--space-3);
    border-radius: var(--radius-s);
    background: var(--inset);
  }
</style>
