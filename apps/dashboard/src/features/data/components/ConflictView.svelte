<script lang="ts">
  import { duration, integer } from '../../../text/notation.js';
  import type { Found } from '../logic/kv-request.js';
  import { draftOf } from '../logic/draft.js';
  import { diffValues } from '../logic/value-diff.js';
  import { textOf } from '../logic/value-text.js';
  import type { KeyWrite } from '../state/key-write.svelte.js';
  import { count } from '../../../text/phrases.js';

  interface Props {
    readonly write: KeyWrite;
    readonly theirs: Found | null;
    readonly isBusy: boolean;
    readonly overwrite: (isForced: boolean) => unknown;
    readonly takeTheirs: () => void;
    readonly editAgain?: () => void;
  }
  /** The key is not as the user was shown it: shows both values, and asks what to do. */
  const { write, theirs, isBusy, overwrite, takeTheirs, editAgain }: Props = $props();

  const text = $derived(theirs && textOf(theirs.value));
  const lines = $derived(text === null ? null : diffValues(draftOf(text), draftOf(write.draft)));
  const { ttlMs, lease } = $derived(write.lifetime);
  const mayForce = $derived(theirs !== null && write.conflict?.isRepeated === true);
  const signs = { same: ' ', theirs: '−', yours: '+' };
</script>

<div
  class="conflict"
  data-testid="conflict"
  {@attach (element) => element.scrollIntoView({ block: 'nearest' })}
>
  <p class="reason" role="alert">
    {#if theirs}
      <b>
        {write.base
          ? 'The key changed in the meantime. Nothing was written.'
          : 'The key exists already. Nothing was written.'}
      </b>
      The current value was committed at index {integer(theirs.index)}.
      {#if mayForce}If the key changes too often, you can overwrite any value. This cannot be
        undone.{/if}
    {:else}
      <b>The key has expired or was deleted. Nothing was written.</b>
      {#if lease !== undefined}It can be created again with lease {lease}, unless that has ended.
      {:else if ttlMs !== undefined}If you create it again, it expires in {duration(ttlMs)}.{/if}
    {/if}
  </p>
  {#if lines}
    <!-- Only an element that takes the focus can be scrolled by keyboard. -->
    <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
    <div class="diff" tabindex="0" role="region" aria-label="Current value and yours">
      <table>
        <tbody>
          {#each lines as line, at (at)}
            {#if line.kind === 'folded'}
              <tr class="folded"><td colspan="4">⋯ {count(line.lines, 'unchanged line')}</td></tr>
            {:else}
              <tr class={line.kind}>
                <td class="number">{line.theirs ?? ''}</td>
                <td class="number">{line.yours ?? ''}</td>
                <td class="sign">
                  <span aria-hidden="true">{signs[line.kind]}</span>
                  {#if line.kind !== 'same'}
                    <span class="hidden-text">
                      {line.kind === 'theirs' ? 'current' : 'yours'}
                    </span>
                  {/if}
                </td>
                <td class="text">{line.text}</td>
              </tr>
            {/if}
          {/each}
        </tbody>
      </table>
    </div>
    <p class="legend">
      <span class="theirs">− current</span> <span class="yours">+ yours</span>
    </p>
  {:else if theirs}
    <p>The two values cannot be compared line by line.</p>
  {/if}
  <div class="choices">
    <button
      type="button"
      class={['button', theirs ? 'danger' : 'primary']}
      disabled={isBusy}
      onclick={() => overwrite(false)}
    >
      {theirs ? 'Overwrite' : 'Create it again'}
    </button>
    <button type="button" class="button" onclick={takeTheirs}>Discard mine</button>
    {#if editAgain}<button type="button" class="button" onclick={editAgain}>
        Edit again
      </button>{/if}
    <!-- Last, so that a double click on the first button cannot hit it. -->
    {#if mayForce}
      <button type="button" class="button danger" disabled={isBusy} onclick={() => overwrite(true)}>
        Overwrite any value
      </button>
    {/if}
  </div>
</div>

<style>
  .conflict {
    display: grid;
    gap: var(--space-3);
    min-width: 0;
    /* The time bar covers the bottom of the page. */
    scroll-margin-bottom: calc(var(--foot) + var(--space-3));
  }

  .choices {
    display: flex;
    flex-wrap: wrap;
    gap: var(--space-2);
  }

  .reason {
    padding: var(--space-2) var(--space-3);
    border-left: 3px solid var(--warn);
    background: var(--warn-wash);
  }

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
