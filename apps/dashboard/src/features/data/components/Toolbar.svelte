<script lang="ts">
  import { Consistency } from '@quorate/contract';
  import { elementIds } from '../../../actions/element-ids.js';
  import { useCluster, useI18n } from '../../../state/context.js';

  interface Props {
    readonly node: string | null;
    readonly consistency: Consistency;
    readonly text: string;
    /** Changes the address. */
    readonly set: (changes: Readonly<Record<string, string | null>>) => void;
    readonly newKey: () => void;
  }
  const { node, consistency, text, set, newKey }: Props = $props();

  const cluster = useCluster();
  const i18n = useI18n();
  const t = $derived(i18n.t.data);
  const nodes = $derived(cluster.present.nodes.filter(({ url }) => url !== null));
  const leader = $derived(cluster.present.leadership.leader);
</script>

<div class="tools" role="group" aria-label={t.allKeys}>
  <label class="field search">
    {t.search}
    <input
      id={elementIds.prefix}
      type="search"
      value={text}
      placeholder={t.searchHint}
      autocomplete="off"
      autocapitalize="off"
      spellcheck="false"
      oninput={({ currentTarget: { value } }) => set({ q: value === '' ? null : value })}
    />
  </label>
  <label class="field">
    {t.node}
    <select
      value={node}
      disabled={node === null}
      onchange={({ currentTarget }) => set({ node: currentTarget.value })}
    >
      {#each nodes as { id, leads, liveness } (id)}
        <option value={id}>{leads ? t.leads(id) : liveness === 'live' ? id : `${id} ✕`}</option>
      {/each}
    </select>
  </label>
  <label class="field">
    {t.level}
    <select
      value={consistency}
      onchange={({ currentTarget: { value } }) =>
        set({ level: value === 'linearizable' ? null : value })}
    >
      {#each Consistency.options as level (level)}
        <option value={level}>{i18n.t.keys.levels[level]}</option>
      {/each}
    </select>
  </label>
  <button
    type="button"
    class="button primary"
    disabled={leader === null}
    title={leader === null ? t.noLeaderWrites : undefined}
    onclick={newKey}
  >
    {t.newKey}
  </button>
</div>

<style>
  .tools {
    display: flex;
    flex-wrap: wrap;
    align-items: end;
    gap: var(--space-2) var(--space-3);
  }

  .search {
    flex: 1 1 14rem;
  }
</style>
