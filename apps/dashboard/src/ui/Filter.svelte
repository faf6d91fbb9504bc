<script lang="ts">
  /** Toggle buttons that select some of several options. No selection means all. */
  const {
    label,
    noneLabel,
    options,
    nameOf = (option) => option,
    chosen,
    choose,
  }: {
    label: string;
    /** Default: All. */
    noneLabel?: string;
    options: readonly string[];
    nameOf?: (option: string) => string;
    chosen: readonly string[] | null;
    /** The value for the address; null for all. */
    choose: (names: string | null) => void;
  } = $props();

  function toggle(option: string): void {
    const next = chosen?.includes(option)
      ? chosen.filter((one) => one !== option)
      : [...(chosen ?? []), option];
    choose(next.length === 0 ? null : next.join(','));
  }
</script>

<div role="group" aria-label={label}>
  <button type="button" aria-pressed={chosen === null} onclick={() => choose(null)}>
    {noneLabel ?? 'All'}
  </button>
  {#each options as option (option)}
    <button
      type="button"
      aria-pressed={chosen?.includes(option) ?? false}
      onclick={() => toggle(option)}
    >
      {nameOf(option)}
    </button>
  {/each}
</div>

<style>
  div {
    display: flex;
    flex-wrap: wrap;
    gap: 2px;
  }

  button {
    min-width: 1.75rem;
    min-height: 1.625rem;
    padding: 0 0.5rem;
    border: 1px solid transparent;
    border-radius: var(--radius-s);
    background: none;
    color: var(--ink-soft);
    font-size: var(--text-s);
    cursor: pointer;
  }

  button:hover {
    border-color: var(--control-line);
  }

  button[aria-pressed='true'] {
    background: var(--ink);
    color: var(--surface);
  }
</style>
