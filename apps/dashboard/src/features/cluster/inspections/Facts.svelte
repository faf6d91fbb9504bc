<script lang="ts">
  import type { Snippet } from 'svelte';

  /** Names and values, as pairs of `dt` and `dd`. */
  const { children }: { children: Snippet } = $props();
</script>

<dl>{@render children()}</dl>

<style>
  dl {
    display: grid;
    grid-template-columns: max-content minmax(0, 1fr);
    gap: var(--space-1) var(--space-3);
    margin-bottom: var(--space-3);
  }

  dl :global(dt) {
    color: var(--ink-faint);
  }

  dl :global(dd) {
    overflow-wrap: anywhere;
  }
</style>
