<script lang="ts">
  /** The keys of a shortcut, for example `k`, or `g` then `c`. */
  const { keys }: { keys: string } = $props();
</script>

<span>
  {#each keys.split(' ') as key, at (at)}
    {#if at > 0}<span class="hidden-text">then</span>{/if}
    <kbd>{key}</kbd>
  {/each}
</span>

<style>
  span {
    display: inline-flex;
    gap: 2px;
  }

  kbd {
    min-width: 1.375rem;
    padding: 0.0625rem 0.375rem;
    border: 1px solid var(--control-line);
    border-radius: 4px;
    background: var(--inset);
    color: var(--ink-soft);
    font-size: 0.6875rem;
    text-align: center;
  }
</style>
