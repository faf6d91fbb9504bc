<script lang="ts">
  import type { Snippet } from 'svelte';
  import { count } from '../../../text/phrases.js';
  import { draftOf } from '../logic/draft.js';
  import { isSameValue } from '../logic/key-state.js';
  import { diffValues } from '../logic/value-diff.js';
  import { textOf } from '../logic/value-text.js';
  import AndMore from './AndMore.svelte';

  interface Props {
    /** The current value and the one to write. A side is null if it has no key. */
    readonly values: readonly [theirs: Value, yours: Value];
    /** What the legend calls the value to write. */
    readonly name: string;
    /** Shown if the values are binary, or differ too much. */
    readonly instead?: Snippet;
  }
  type Value = string | Uint8Array | null;
  /** What a write would change, line by line. */
  const { values, name, instead }: Props = $props();

  const lines = $derived.by(() => {
    const [theirs, yours] = [shown(values[0]), shown(values[1])];
    return theirs === undefined || yours === undefined ? null : diffValues(theirs, yours);
  });
  const isSame = $derived(isSameValue(values[0] ?? '', values[1] ?? ''));
  /** More rows would take long to lay out. */
  const maxRows = 500;
  const signs = { same: ' ', theirs: '−', yours: '+' };

  /** undefined for bytes that are no text. */
  function shown(value: Value): string | null | undefined {
    if (value === null) return null;
    const text = typeof value === 'string' ? value : textOf(value);
    return text === null ? undefined : draftOf(text);
  }
</script>

{#if lines}
  {const rows = $derived(lines.slice(0, maxRows))}
  <!-- Only an element that takes the focus can be scrolled by keyboard. -->
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <div class="diff" tabindex="0" role="region" aria-label="Current value and {name}">
    <table>
      <tbody>
        {#each rows as line, at (at)}
          {#if line.kind === 'folded'}
            <tr class="folded">
              <td colspan="4">⋯ {count(line.lines, 'unchanged line')}</td>
            </tr>
          {:else}
            <tr class={line.kind}>
              <td class="number">{line.theirs ?? ''}</td>
              <td class="number">{line.yours ?? ''}</td>
              <td class="sign">
                <span aria-hidden="true">{signs[line.kind]}</span>
                {#if line.kind !== 'same'}
                  <span class="hidden-text">
                    {line.kind === 'theirs' ? 'current' : name}
                  </span>
                {/if}
              </td>
              <td class="text">{line.text}</td>
            </tr>
          {/if}
        {/each}
      </tbody>
    </table>
    <AndMore all={lines.length} shown={rows} />
  </div>
  <p class="legend"><span class="theirs">− current</span> <span class="yours">+ {name}</span></p>
  {#if lines.every(({ kind }) => kind === 'same' || kind === 'folded')}
    <p>
      {isSame
        ? 'The two values are the same.'
        : 'The two values differ only in line endings or JSON spacing.'}
    </p>
  {/if}
{:else}
  <p>The two values cannot be compared line by line.</p>
  {@render instead?.()}
{/if}

<style>
  .diff {
    max-height: 30dvh;
    overflow: auto;
    border: 1px solid var(--line);
    border-radius: var(--radius-s);
  }

  table {
    font-family: var(--mono);
    font-size: var(--text-s);
    line-height: 1.5;
  }

  td {
    padding: 0 var(--space-2);
    vertical-align: top;
  }

  .number {
    color: var(--ink-faint);
    text-align: right;
    user-select: none;
  }

  .sign {
    font-weight: 700;
  }

  .text {
    width: 100%;
    white-space: pre;
  }

  .theirs {
    background: var(--crit-wash);
  }

  .yours {
    background: var(--ok-wash);
  }

  .folded {
    background: var(--inset);
    color: var(--ink-faint);
  }

  .legend span {
    padding: 0 var(--space-2);
    border-radius: 3px;
    font-size: var(--text-s);
  }
</style>
