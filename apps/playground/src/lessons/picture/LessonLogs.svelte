<script lang="ts">
  import type { LogEntry } from '@quorate/contract';
  import { Logs, type NodeLog } from '@quorate/dashboard/cluster-parts';
  import type { Snippet } from 'svelte';
  import type { Pointer } from '../lesson.js';
  import { colourOfTone, colourOfValue } from './colours.js';
  import Label from './Label.svelte';
  import { nameOfWrite } from './write-name.js';

  interface Props {
    logs: readonly NodeLog[];
    pointers: readonly Pointer[];
    /** Without them, each entry shows only its term. */
    hasContents: boolean;
    /** Further grid items below a node's log, which shows these indexes. */
    belowLog?: Snippet<[node: string, indexes: number[]]>;
  }

  /** The dashboard's logs, with the values in their colours and the pointers of a step. */
  const { logs, pointers, hasContents, belowLog }: Props = $props();

  const pointersAt = (node: string) =>
    pointers.flatMap((one) => (one.kind === 'entry' && one.node === node ? one : []));

  function lookOf(node: string, index: number, entry: LogEntry | null) {
    const pointer = pointersAt(node).find((one) => one.index === index);
    const value = entry?.subject?.kind === 'txn' ? 'add 1' : entry ? nameOfWrite(entry) : undefined;
    return {
      value,
      colour: colourOfValue(value ?? ''),
      outline: pointer && colourOfTone(pointer.tone),
    };
  }
</script>

<Logs {logs} {lookOf} detail={hasContents ? 'entries' : 'terms'}>
  {#snippet belowRow(node, columns)}
    {@render belowLog?.(
      node,
      columns.map(({ to }) => to),
    )}
    {#each pointersAt(node).filter(({ label }) => label) as pointer (pointer.index)}
      {const column = $derived(columns.findIndex(({ to }) => to === pointer.index))}
      {const caret = $derived((column + 1) / (columns.length + 1))}
      <p hidden={column < 0}>
        <span
          style:left="{((column + 0.5) / columns.length) * 100}%"
          style:translate="{-caret * 100}%"
        >
          <Label {pointer} {caret} />
        </span>
      </p>
    {/each}
  {/snippet}
</Logs>

<style>
  p {
    grid-column: 2 / -1;
  }

  span {
    position: relative;
    display: flex;
    width: fit-content;
    margin-top: 4px;
  }
</style>
