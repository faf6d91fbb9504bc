<script lang="ts">
  import { readEntry } from '../../../api/node-api.js';
  import { problemOf } from '../../../api/failure.js';
  import { integer } from '../../../text/notation.js';
  import { useCluster, usePlayhead } from '../../../state/context.js';
  import Facts from './Facts.svelte';
  import { inspectionWords } from './words.js';
  import { failureWords } from '../../../text/failure.js';

  /** The content of an entry. Only available live, because it is read from the node. */
  const { node, index }: { node: string; index: number } = $props();

  const cluster = useCluster();
  const playhead = usePlayhead();
  const url = $derived(playhead.isLive ? (cluster.addressOf(node)?.url ?? null) : null);
  const reading = $derived(url === null ? null : readEntry({ id: node, url }, index));
</script>

{#if reading}
  {#await reading}
    <p class="eyebrow">Reading the entry…</p>
  {:then entry}
    {#if entry}
      <Facts>
        <dt>Type</dt>
        <dd>{inspectionWords.entry.types[entry.type]}</dd>
        {#if entry.command}
          <dt>Operation</dt>
          <dd>{inspectionWords.entry.operations[entry.command.operation]}</dd>
          <dt>Key</dt>
          <dd class="mono">{entry.command.key}</dd>
          {#if entry.command.operation === 'set'}
            <dt>Value</dt>
            <dd class="mono">{entry.command.preview ?? 'not text'}</dd>
          {/if}
        {/if}
        {#if entry.text !== null}
          <dt>{entry.type === 'configuration' ? 'configuration' : 'command'}</dt>
          <dd>{entry.text}</dd>
        {/if}
        <dt>Bytes</dt>
        <dd class="mono">{integer(entry.bytes)}</dd>
      </Facts>
    {/if}
  {:catch problem}
    <p role="status">{failureWords.explain(problemOf(problem, 'read'))}</p>
  {/await}
{:else}
  <p class="eyebrow">Go back to live to read its content.</p>
{/if}
