<script lang="ts">
  import VirtualRows from '../../../ui/VirtualRows.svelte';
  import {
    hexRow,
    hexRows,
    type ValueFormats,
    type ValueView,
    valueViews,
  } from '../logic/value-view.js';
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
  const id = $props.id();
  const view = $derived(valueViews.find((one) => one === router.params.view) ?? formats.best);
  const text = $derived(
    view === 'json'
      ? formats.json && 'pretty' in formats.json
        ? formats.json.pretty
        : null
      : formats.text,
  );
  const problem = $derived(
    formats.text === null
      ? 'These bytes are not UTF-8 text. Show them as hex.'
      : formats.json && 'problem' in formats.json
        ? `This is not valid JSON: ${formats.json.problem}`
        : null,
  );
  let showsAll = $state(false);
  const isCut = $derived(text !== null && text.length > maxCharacters && !showsAll);

  function show(next: ValueView): void {
    router.set({ view: next === formats.best ? null : next });
  }

  /** The tabs are one stop in the Tab order. The arrow keys change the tab. */
  function onkeydown(event: KeyboardEvent): void {
    const step = { ArrowRight: 1, ArrowLeft: -1 }[event.key];
    if (step === undefined) return;
    event.preventDefault();
    const at = (valueViews.indexOf(view) + step + valueViews.length) % valueViews.length;
    const next = valueViews[at] ?? view;
    show(next);
    document.getElementById(`${id}-${next}`)?.focus();
  }
</script>

<section>
  <div role="tablist" tabindex="-1" aria-label="Show the value as" {onkeydown}>
    {#each valueViews as one (one)}
      <button
        type="button"
        role="tab"
        id="{id}-{one}"
        aria-selected={one === view}
        aria-controls="{id}-value"
        tabindex={one === view ? 0 : -1}
        onclick={() => show(one)}
      >
        {labels[one]}
      </button>
    {/each}
  </div>
  <div role="tabpanel" id="{id}-value" aria-labelledby="{id}-{view}" data-field="value">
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
          {@const { offset, hex, ascii } = hexRow(value, at)}
          <div class="line"><i>{offset}</i><span>{hex}</span><b>{ascii}</b></div>
        {/snippet}
      </VirtualRows>
    {:else if text === null}
      <p class="note" data-field="no-view">{problem}</p>
    {:else}
      <!-- Only an element that takes the focus can be scrolled by keyboard. -->
      <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
      <pre role="group" tabindex="0" aria-label="Value">{isCut
          ? text.slice(0, maxCharacters)
          : text}</pre>
      {#if isCut}
        <p class="note">
          The first {integer(maxCharacters)} of {count(text.length, 'character')} are shown.
          <button type="button" class="button" onclick={() => (showsAll = true)}> Show all </button>
        </p>
      {/if}
    {/if}
  </div>
</section>

<style>
  [role='tablist'] {
    display: flex;
    gap: 2px;
    border-bottom: 1px solid var(--line);
  }

  [role='tab'] {
    min-height: 1.875rem;
    padding: 0 var(--space-3);
    border: 0;
    border-bottom: 2px solid transparent;
    background: none;
    color: var(--ink-soft);
    cursor: pointer;
  }

  [role='tab'][aria-selected='true'] {
    border-color: var(--ink);
    color: var(--ink);
    font-weight: 600;
  }

  pre,
  section :global(.hex) {
    max-height: 24rem;
    overflow: auto;
    padding: var(--space-3);
    border-radius: 0 0 var(--radius-s) var(--radius-s);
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

  .note {
    padding: var(--space-3) 0;
  }
</style>
