<script lang="ts">
  import { readEntry } from '../../../api/node-api.js';
  import { problemOf } from '../../../api/failure.js';
  import { integer } from '../../../i18n/notation.js';
  import { useCluster, useI18n, usePlayhead } from '../../../state/context.js';
  import Facts from './Facts.svelte';

  /** The content of an entry. Only available live, because it is read from the node. */
  const { node, index }: { node: string; index: number } = $props();

  const cluster = useCluster();
  const i18n = useI18n();
  const playhead = usePlayhead();
  const t = $derived(i18n.t.inspections.entry);
  const url = $derived(playhead.isLive ? (cluster.addressOf(node)?.url ?? null) : null);
  const reading = $derived(url === null ? null : readEntry({ id: node, url }, index));
</script>

{#if reading}
  {#await reading}
    <p class="eyebrow">{t.reading}</p>
  {:then entry}
    {#if entry}
      <Facts>
        <dt>{t.type}</dt>
        <dd>{t.types[entry.type]}</dd>
        {#if entry.command}
          <dt>{t.operation}</dt>
          <dd>{t.operations[entry.command.operation]}</dd>
          <dt>{t.key}</dt>
          <dd class="mono">{entry.command.key}</dd>
          {#if entry.command.operation === 'set'}
            <dt>{t.value}</dt>
            <dd class="mono">{entry.command.preview ?? t.binary}</dd>
          {/if}
        {/if}
        {#if entry.text !== null}
          <dt>{entry.type === 'configuration' ? t.types.configuration : t.types.command}</dt>
          <dd>{entry.text}</dd>
        {/if}
        <dt>{t.bytes}</dt>
        <dd class="mono">{integer(entry.bytes)}</dd>
      </Facts>
    {/if}
  {:catch problem}
    <p role="status">{i18n.t.failure.explain(problemOf(problem, 'read'))}</p>
  {/await}
{:else}
  <p class="eyebrow">{t.past}</p>
{/if}
