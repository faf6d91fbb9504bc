<script lang="ts">
  import VirtualRows from '../../../ui/VirtualRows.svelte';
  import { hexRow, hexRows, type ValueFormats, valueViews } from '../logic/value-view.js';
  import { useRouter } from '../../../state/context.js';
  import { integer } from '../../../text/notation.js';
  import { count } from '../../../text/phrases.js';

  interface Props {
    readonly value: Uint8Array;
    readonly formats: ValueFormats;
  }
  const { value, formats }: Props = $props();

  /** Longer texts are shown in part until the user asks for the rest, because their layout takes long. */
  const maxCharacters = 50_000;

  const labels = { text: 'Text', json: 'JSON', hex: 'Hex' };
  const router = useRouter();
  const view = $derived(valueViews.find((one) => one === router.params.view) ?? formats.best);
  const { pretty, problem }: { pretty?: string; problem?: string } = $derived(formats.json ?? {});
  const text = $derived(view === 'json' ? (pretty ?? null) : formats.text);
  let showsAll = $state(false);
  const isCut = $derived(text !== null && text.length > maxCharacters && !showsAll);
</script>

<section>
  <label class="field">
    Show as
    <select
      value={view}
      onchange={({ currentTarget: { value: chosen } }) =>
        router.set({ view: chosen === formats.best ? null : chosen })
      }
    >
      {#each valueViews as one (one)}<option value={one}>{labels[one]}</option>{/each}
    </select>
  </label>
  <div data-field="value">
    {#if value.length === 0}
      <p class="note">The value is empty.</p>
    {:else if view === 'hex'}
      <VirtualRows
        class="hex"
        count={hexRows(value)}
        rowHeight={22}
        tabindex={0}
        role="region"
        aria-label="Value"
      >
        {#snippet row(at: number)}
          {const { offset, hex, ascii } = $derived(hexRow(value, at))}
          <div class="line"><i>{offset}</i><span>{hex}</span><b>{ascii}</b></div>
        {/snippet}
      </VirtualRows>
    {:else if text === null}
      <p class="note" data-field="no-view">
        {problem
          ? `This is not valid JSON: ${problem}`
          : 'These bytes are not UTF-8 text. Show them as hex.'}
      </p>
    {:else}
      <!-- Only an element that takes the focus can be scrolled by keyboard. -->
      <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
      <pre role="group" tabindex="0" aria-label="Value">{
        isCut ? text.slice(0, maxCharacters) : text
      }</pre>
      {#if isCut}
        <p class="note">
          The first {integer(maxCharacters)} of {count(text.length, 'character')} are shown.
          <button type="button" class="button" onclick={() => (showsAll = true)}>Show all</button>
        </p>
      {/if}
    {/if}
  </div>
</section>

<style>
  label {
    grid-template-columns: max-content max-content;
    align-items: center;
    gap: var(--space-2);
    margin-bottom: var(--space-2);
  }

  pre,
  section :global(.hex) {
    max-height: 24rem;
    overflow: auto;
    padding: var(--space-3);
    border-radius: var(--radius-s);
    background: var(--inset);
  }

  pre {
    white-space: pre-wrap;
    overflow-wrap: anywhere;
  }

  .line {
    display: flex;
    gap: var(--space-4);
    width: max-content;
    height: 22px;
    font-family: var(--mono);
    font-size: var(--text-s);
    white-space: pre;
  }

  .line span {
    width: 47ch;
  }

  i,
  b {
    color: var(--ink-faint);
    font-style: normal;
    font-weight: 400;
  }
</style>
