<script lang="ts">
  import { sizeText } from '@quorate/contract';
  import { SvelteMap, SvelteSet } from 'svelte/reactivity';
  import { untrack } from 'svelte';
  import { problemOf } from '../../../api/failure.js';
  import { integer } from '../../../text/notation.js';
  import { useCluster } from '../../../state/context.js';
  import ScrollArea from '../../../ui/ScrollArea.svelte';
  import { compared, type Copy, referenceOf } from '../logic/copies.js';
  import { textOf } from '../logic/value-text.js';
  import { readKey } from '../state/kv-api.js';
  import { useLiveStore } from '../state/live-store.svelte.js';
  import { count } from '../../../text/phrases.js';
  import { dataWords } from '../words.js';
  import { failureWords } from '../../../text/failure.js';

  /** Compares the copies of a key on all nodes. */
  const { key }: { key: string } = $props();

  const cluster = useCluster();
  /** Characters of a value shown at most. */
  const previewLength = 40;

  const store = useLiveStore();
  const answers = new SvelteMap<string, Copy>();
  let isOpen = $state<boolean>(false);
  const copies = $derived([...answers.values()]);
  const reference = $derived(referenceOf(copies, cluster.present.leadership.leader));
  const rows = $derived(copies.map((copy) => ({ copy, comparison: compared(copy, reference) })));
  const differing = $derived(
    rows.filter(({ comparison }) => comparison !== null && comparison !== 'same').length,
  );
  const summary = $derived(
    copies.some(({ state }) => state === 'reading')
      ? 'Reading…'
      : differing > 0
        ? `${count(differing, 'copy differs', 'copies differ')}.`
        : dataWords.allSame(rows.filter(({ comparison }) => comparison === 'same').length),
  );
  const silent = $derived(copies.filter(({ state }) => state === 'failed').length);

  /** A node that does not answer holds up neither the others nor more than one connection. */
  const pending = new SvelteSet<string>();
  async function readAt(node: string): Promise<void> {
    const address = cluster.addressOf(node);
    if (address === null || pending.has(node)) return;
    pending.add(node);
    if (!answers.has(node)) answers.set(node, { node, state: 'reading' });
    try {
      const found = await readKey({ address, consistency: 'local' }, key);
      answers.set(node, { node, state: 'read', found });
    } catch (error) {
      answers.set(node, { node, state: 'failed', problem: problemOf(error, 'read') });
    }
    pending.delete(node);
  }

  function read(): void {
    for (const { id } of cluster.present.nodes) void readAt(id);
  }

  const revision = $derived(isOpen ? store.revisionOf(key) : null);
  $effect(() => {
    if (revision !== null) untrack(read);
  });

  function previewOf(copy: Copy & { readonly state: 'read' }): string {
    if (copy.found === null) return '–';
    const { value } = copy.found;
    const text = textOf(value);
    if (text === null) return sizeText(value.length);
    return text.length > previewLength ? `${text.slice(0, previewLength)}…` : text;
  }
</script>

<details bind:open={isOpen} data-testid="copies">
  <summary>This key on every node</summary>
  <p class="note">Reads the local copy of each node, which may be stale.</p>
  {#if isOpen}
    <div class="head">
      <p role="status" class:warning={differing > 0}>
        {summary}
        {silent > 0 ? `${count(silent, 'node does', 'nodes do')} not answer.` : ''}
      </p>
      <button type="button" class="button" onclick={read}>Compare</button>
    </div>
    <ScrollArea name="This key on every node">
      <table class="rows">
        <thead>
          <tr>
            <th scope="col">Node</th>
            <th scope="col">Index</th>
            <th scope="col">Value</th>
            <th scope="col">Compared with {reference?.node ?? '–'}</th>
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
                <td>{copy.found ? integer(copy.found.index) : '–'}</td>
                <td class="mono value">{previewOf(copy)}</td>
                <td>{comparison ? dataWords.comparisons[comparison] : ''}</td>
              {:else}
                <td colspan="3">
                  {copy.state === 'failed' ? failureWords.explain(copy.problem) : 'Reading…'}
                </td>
              {/if}
            </tr>
          {/each}
        </tbody>
      </table>
    </ScrollArea>
  {/if}
</details>

<style>
  summary {
    min-height: 1.5rem;
    font-weight: 600;
    cursor: pointer;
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
