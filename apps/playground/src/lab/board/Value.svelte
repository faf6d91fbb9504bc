<script lang="ts">
  import { termStyle } from '@quorate/dashboard/cluster-parts';
  import * as z from 'zod/mini';

  /** An argument or an answer. A list of entries is drawn as a log, and the `marked` fields are highlighted. */
  const { value, marked, prefix }: { value: unknown; marked?: string[]; prefix?: string } =
    $props();

  const Entries = z.array(z.object({ index: z.int(), term: z.int() })).check(z.minLength(1));
  const isObject = $derived(typeof value === 'object' && !Array.isArray(value));

  const textOf = (part: unknown) =>
    JSON.stringify(part)
      ?.replaceAll(/"(\w+)":/g, '$1: ')
      .replaceAll(',', ', ');
</script>

{#snippet plain(part: unknown)}
  {const entries = $derived(Entries.safeParse(part).data)}
  {#if entries}
    <ol>
      {#each entries as { index, term }, at (at)}
        {#if index > (entries[at - 1]?.index ?? index) + 1}<li>…</li>{/if}
        <li class={{ placeholder: index === 0 }} title="index {index}, term {term}">
          <small><span class="hidden-text">index</span> {index}</small>
          <b style:--term={termStyle(term)}><span class="hidden-text">term</span> {term}</b>
        </li>
      {/each}
    </ol>
  {:else if Array.isArray(part) && typeof part[0] === 'object'}
    {#each part as item, at (at)}<p>{textOf(item)}</p>{/each}
  {:else}
    <b>{textOf(part)}</b>
  {/if}
{/snippet}

{#if value && isObject}
  <dl>
    {#each Object.entries(value) as [name, field] (name)}
      <dt>
        {#if marked?.includes(name)}<mark>{name}</mark>{:else}{prefix}{name}{/if}
      </dt>
      <dd>{@render plain(field)}</dd>
    {/each}
  </dl>
{:else}
  {@render plain(value)}
{/if}

<style>
  dl {
    display: grid;
    grid-template-columns: minmax(12ch, max-content) minmax(0, 1fr);
    align-items: last baseline;
    gap: 1px var(--space-2);
  }

  dt {
    color: var(--ink-soft);
  }

  mark {
    outline: 2px solid var(--crit);
    border-radius: 1px;
    background: var(--crit);
    color: var(--surface);
  }

  /* A long log gets the whole width. */
  dd:has(li:nth-child(7)) {
    grid-column: 1 / -1;
  }

  ol {
    display: flex;
    flex-wrap: wrap;
    gap: 2px;
  }

  li {
    position: relative;
    display: grid;
    text-align: center;
  }

  small {
    color: var(--ink-soft);
    font-size: 0.625rem;
    line-height: 1.1;
  }

  li b {
    min-width: 1.125rem;
    border: 1px solid var(--term);
    border-radius: 3px;
    background: color-mix(in oklab, var(--term) 22%, var(--surface));
  }

  .placeholder b {
    border: 1px dashed var(--control-line);
    background: none;
    color: var(--ink-soft);
    font-weight: 400;
  }
</style>
