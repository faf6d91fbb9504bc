<script lang="ts">
  import type { Snippet } from 'svelte';
  import { visible } from '../../../text/visible.js';
  import { groupsUnder } from '../logic/branch.js';
  import { useLiveStore } from '../state/live-store.svelte.js';

  interface Props {
    /** A key, or the prefix of a group. */
    readonly name: string;
    readonly go: (target: { readonly prefix?: string }) => void;
    readonly children?: Snippet;
  }
  /** The path of a key or group, with a link to each group in it. */
  const { name, go, children }: Props = $props();

  const { root } = useLiveStore();
  const groups = $derived(groupsUnder(root, name).filter((group) => group !== name));
  const own = $derived(name.slice(groups.at(-1)?.length ?? 0));
</script>

<header>
  {#if name !== root}
    <nav aria-label="All keys">
      <button type="button" class="button" onclick={() => go(root ? { prefix: root } : {})}>
        {visible(root) || 'All keys'}
      </button>
      {#each groups as group, at (group)}
        <button
          type="button"
          class="step mono"
          title={visible(group)}
          onclick={() => go({ prefix: group })}
        >
          {visible(group.slice((groups[at - 1] ?? root).length))}
        </button>
      {/each}
    </nav>
  {/if}
  <div class="name">
    <h2 id="key-title" class={['clamped', { mono: own !== '' }]} title={visible(own)}>
      {visible(own) || 'All keys'}
    </h2>
    {@render children?.()}
  </div>
</header>

<style>
  header {
    display: grid;
    gap: var(--space-2);
  }

  nav {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 2px;
    max-height: 4rem;
    overflow-y: auto;
  }

  .step {
    min-height: 1.875rem;
    padding: 0 0.25rem;
    border: 0;
    background: none;
    color: var(--ink-soft);
    cursor: pointer;
    max-width: 100%;
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }

  .step:hover {
    color: var(--ink);
    text-decoration: underline;
  }

  .name {
    display: flex;
    align-items: start;
    gap: var(--space-2);
  }

  h2 {
    flex: 1;
    min-width: 0;
    font-size: 1.125rem;
  }
</style>
