<script lang="ts">
  import { untrack } from 'svelte';
  import type { DataDesk } from '../state/data-desk.svelte.js';
  import { PrefixRemoval } from '../state/prefix-removal.svelte.js';
  import { useActions, useCluster, useI18n } from '../../../state/context.js';
  import PaneHead from './PaneHead.svelte';
  import ReadProblem from './ReadProblem.svelte';
  import RemovalDialog from './RemovalDialog.svelte';
  import { writeHindrance } from './write-hindrance.js';

  interface Props {
    readonly data: DataDesk;
    /** Empty for all keys. */
    readonly prefix: string;
    readonly go: (place: { readonly prefix?: string }) => void;
  }
  const { data, prefix, go }: Props = $props();

  const actions = useActions();
  const cluster = useCluster();
  const i18n = useI18n();
  const t = $derived(i18n.t.data);
  const source = $derived(data.source);
  /** Counts the keys that a removal would delete, and again when another node is selected. */
  const counted = $derived(source && new PrefixRemoval(prefix, source.address));
  let removal = $state.raw<PrefixRemoval | null>(null);
  const hindrance = $derived(writeHindrance(actions, cluster.present, i18n.t));

  $effect(() => {
    if (counted) untrack(count);
  });

  function count(): void {
    if (source) void counted?.count(source.consistency);
  }

  function startRemoval(): void {
    removal = source && new PrefixRemoval(prefix, source.address);
    void removal?.count('linearizable');
  }

  function closed(): void {
    removal?.stop();
    removal = null;
    count();
    data.refresh();
  }
</script>

<article aria-labelledby="key-title" data-testid="group">
  <PaneHead name={prefix} {go} />
  {#if prefix !== ''}<p class="note">{t.group(prefix)}</p>{/if}
  {#if counted?.problem}
    <ReadProblem {data} problem={counted.problem} again={count} />
  {:else if counted}
    <p class="count">
      <b data-field="count">{counted.extent ? t.holds(counted.extent.keys) : t.counting}</b>
      <button type="button" class="button" onclick={count}>{t.count}</button>
    </p>
  {/if}
  <div class="buttons">
    <button
      type="button"
      class="button"
      disabled={hindrance !== null}
      title={hindrance ?? undefined}
      onclick={() => data.startNew(prefix)}
    >
      {t.newKeyHere}
    </button>
    <button
      type="button"
      class="button"
      disabled={hindrance !== null || source === null}
      title={hindrance ?? undefined}
      onclick={startRemoval}
    >
      {t.removeGroup}
    </button>
  </div>
  {#if hindrance}<p class="note">{hindrance}</p>{/if}
</article>

{#if removal}
  <RemovalDialog {removal} onclose={closed} />
{/if}

<style>
  article {
    display: grid;
    align-content: start;
    gap: var(--space-3);
    padding: var(--space-4);
  }

  .note {
    color: var(--ink-soft);
    overflow-wrap: anywhere;
  }

  .count {
    display: flex;
    align-items: center;
    gap: var(--space-3);
  }

  b {
    font-size: var(--text-xl);
    font-weight: 600;
    letter-spacing: -0.02em;
  }

  .buttons {
    display: flex;
    flex-wrap: wrap;
    gap: var(--space-2);
  }
</style>
