<script lang="ts">
  import type { StateHistoryEntry } from '@quorate/contract';
  import { useCluster } from '../../../state/context.js';
  import { clock, integer } from '../../../text/notation.js';
  import { count } from '../../../text/phrases.js';
  import { timeOfEntry } from '../logic/entry-time.js';
  import AndMore from './AndMore.svelte';

  /** One log entry of a state: its calls, and what they changed. */
  const { entry, state }: { entry: StateHistoryEntry; state: string } = $props();

  const titles = {
    initial: 'The initial state',
    migration: 'A migration',
    fields: 'New fields of a release',
    large: 'A change of more than 1 MiB, which may be anywhere in the state',
  };
  const cluster = useCluster();
  const time = $derived(timeOfEntry(cluster.history, entry));
</script>

<li>
  <p class="eyebrow">
    {#if time !== null}<time>{clock(time).slice(0, 8)}</time> ·{/if}
    from {entry.replica} · entry {integer(entry.index)}
    {#if entry.callCount > 1}· {integer(entry.callCount)} actions made these changes together{/if}
  </p>
  {#if entry.kind !== 'actions'}
    <p><b>{titles[entry.kind]}</b></p>
  {/if}
  {#each entry.calls as { action, arguments: args, result }, at (at)}
    <p>
      <code>
        <b><bdi>{action}</bdi></b>(<bdi>{args}</bdi>)
      </code>
      {#if result !== null}<span class="note">returned</span> <bdi class="mono">{result}</bdi>{/if}
    </p>
  {/each}
  <AndMore all={entry.callCount} shown={entry.calls} />
  {#each entry.errors as error, at (at)}
    <p class="problem">An action threw <bdi class="mono">{error}</bdi></p>
  {/each}
  <div class="changes">
    {#each entry.changes as { path, type, value }, at (at)}
      <p>
        <bdi class="mono note">{state}{path}</bdi>
        {#if type === 'set'}
          = <bdi class="mono">{value}</bdi>
        {:else if type === 'shifted'}
          lost {count(Number(value), 'item')} at its front
        {:else}
          was {type === 'unknown' ? 'changed' : type}
        {/if}
      </p>
    {/each}
    <AndMore all={entry.changeCount} shown={entry.changes} />
  </div>
</li>

<style>
  li {
    padding: var(--space-2) 0;
    border-top: 1px solid var(--line);
  }

  .changes {
    padding-left: var(--space-4);
  }
</style>
