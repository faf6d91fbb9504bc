<script lang="ts" generics="Item">
  import type { Snippet } from 'svelte';
  import type { Source } from '../state/kv-api.js';
  import { LiveRead } from '../state/live-read.svelte.js';
  import { useLiveStore } from '../state/live-store.svelte.js';
  import ReadProblem from './ReadProblem.svelte';

  interface Props {
    readonly name: string;
    readonly columns: readonly string[];
    /** Reads the page after a cursor. The first cursor is empty. */
    readonly read: (
      source: Source,
      after: string,
    ) => Promise<{ items: Item[]; next: string | number | null }>;
    readonly idOf: (item: Item) => string | number;
    readonly empty: string;
    /** Whether it follows the node's log. Otherwise it reads again only after a failure. */
    readonly isLive?: boolean;
    /** Gets the page time of the read, too. */
    readonly row: Snippet<[Item, number]>;
  }
  /** One page of leases, locks or jobs. */
  const { name, columns, read, idOf, empty, isLive = true, row }: Props = $props();

  const store = useLiveStore();
  const cursors = $state<string[]>([]);
  const after = $derived(cursors.at(-1) ?? '');
  const page = new LiveRead(
    (): string => `${isLive || problem ? store.logRevision : 0} ${after}`,
    (source) => read(source, after),
  );
  const { answer, problem } = $derived(page);
  const next = $derived(String(answer?.value.next ?? after));
</script>

{#if problem}
  <ReadProblem {problem} />
{:else if answer?.value.items.length}
  <table class="rows" aria-label={name}>
    <thead>
      <tr>
        {#each columns as column (column)}<th scope="col">{column}</th>{/each}
      </tr>
    </thead>
    <tbody>
      {#each answer.value.items as item (idOf(item))}{@render row(item, answer.at)}{/each}
    </tbody>
  </table>
{:else}
  <p class="note">{answer ? empty : 'Reading…'}</p>
{/if}
{#if after !== '' || next !== after}
  <div class="buttons">
    <button
      type="button"
      class="button"
      disabled={after === ''}
      data-repeats
      onclick={() => cursors.pop()}
    >
      Previous
    </button>
    <button
      type="button"
      class="button"
      disabled={next === after}
      data-repeats
      onclick={() => cursors.push(next)}
    >
      Next
    </button>
  </div>
{/if}
