<script lang="ts">
  import { untrack } from 'svelte';
  import { compared, type Copy, referenceOf } from '../logic/copies.js';
  import { textOf } from '../logic/value-text.js';
  import { bytes, integer } from '../../../i18n/notation.js';
  import { Copies } from '../state/copies.svelte.js';
  import type { OpenKey } from '../state/open-key.svelte.js';
  import { useCluster, useI18n } from '../../../state/context.js';

  /** Compares the copies of a key on all nodes. */
  const { open }: { open: OpenKey } = $props();

  const cluster = useCluster();
  const i18n = useI18n();
  const t = $derived(i18n.t.data);
  /** Characters of a value shown at most. */
  const previewLength = 40;

  const asked = new Copies();
  let isOpen = $state<boolean>(false);
  const copies = $derived(asked.all);
  const reference = $derived(referenceOf(copies, cluster.present.leadership.leader));
  const rows = $derived(copies.map((copy) => ({ copy, comparison: compared(copy, reference) })));
  const differing = $derived(
    rows.filter(({ comparison }) => comparison !== null && comparison !== 'same').length,
  );
  const summary = $derived(
    copies.some(({ state }) => state === 'reading')
      ? t.reading
      : differing > 0
        ? t.someDiffer(differing)
        : t.allSame(rows.filter(({ comparison }) => comparison === 'same').length),
  );
  const silent = $derived(copies.filter(({ state }) => state === 'failed').length);

  function read(): void {
    const addresses = cluster.present.nodes.flatMap(({ id }) => cluster.addressOf(id) ?? []);
    void asked.read(open.key, addresses);
  }

  // Compare again when the key has been read again.
  $effect(() => {
    if (isOpen && open.answer) untrack(read);
  });

  function previewOf(copy: Copy & { readonly state: 'read' }): string {
    if (copy.found === null) return '–';
    const { value } = copy.found;
    const text = textOf(value);
    if (text === null) return bytes(value.length);
    return text.length > previewLength ? `${text.slice(0, previewLength)}…` : text;
  }
</script>

<details bind:open={isOpen} data-testid="copies">
  <summary>{t.copies}</summary>
  <p class="note">{t.copiesHint}</p>
  {#if isOpen}
    <div class="head">
      <p role="status" class:differ={differing > 0}>
        {summary}
        {silent > 0 ? t.notAsked(silent) : ''}
      </p>
      <button type="button" class="button" onclick={read}>{t.compare}</button>
    </div>
    <!-- Only an element that takes the focus can be scrolled by keyboard. -->
    <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
    <div class="scroller" tabindex="0" role="region" aria-label={t.copies}>
      <table>
        <thead>
          <tr>
            <th scope="col">{t.copyColumns.node}</th>
            <th scope="col" class="number">{t.copyColumns.index}</th>
            <th scope="col">{t.copyColumns.value}</th>
            <th scope="col">{t.copyColumns.comparison(reference?.node ?? '–')}</th>
          </tr>
        </thead>
        <tbody>
          {#each rows as { copy, comparison } (copy.node)}
            <tr
              class:differs={comparison !== null && comparison !== 'same'}
              data-copy={copy.node}
              data-comparison={comparison}
            >
              <th scope="row">{copy.node}</th>
              {#if copy.state === 'read'}
                <td class="number">{copy.found ? integer(copy.found.index) : '–'}</td>
                <td class="mono value">{previewOf(copy)}</td>
                <td>{comparison ? t.comparisons[comparison] : ''}</td>
              {:else}
                <td colspan="3">
                  {copy.state === 'failed' ? i18n.t.failure.explain(copy.problem) : t.reading}
                </td>
              {/if}
            </tr>
          {/each}
        </tbody>
      </table>
    </div>
  {/if}
</details>

<style>
  summary {
    min-height: 1.5rem;
    font-weight: 600;
    cursor: pointer;
  }

  .note {
    color: var(--ink-faint);
    font-size: var(--text-s);
  }

  .head {
    display: flex;
    align-items: center;
    gap: var(--space-3);
    margin: var(--space-2) 0;
  }

  .head p {
    flex: 1;
  }

  .differ {
    color: var(--warn);
    font-weight: 600;
  }

  .scroller {
    overflow-x: auto;
  }

  th,
  td {
    padding: 0.25rem 0.75rem 0.25rem 0.25rem;
    border-top: 1px solid var(--line);
    text-align: left;
  }

  thead th {
    border: 0;
    color: var(--ink-faint);
    font-size: var(--text-s);
    font-weight: 400;
    white-space: nowrap;
  }

  .number {
    text-align: right;
  }

  .value {
    max-width: 22rem;
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }

  .differs {
    background: var(--warn-wash);
    box-shadow: inset 3px 0 0 var(--warn);
  }
</style>
