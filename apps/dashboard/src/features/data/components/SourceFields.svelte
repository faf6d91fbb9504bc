<script lang="ts">
  import { Consistency } from '@quorate/contract';
  import { useCluster, useI18n } from '../../../state/context.js';

  interface Props {
    /** The label of the list of nodes. */
    readonly label: string;
    readonly node: string | undefined;
    /** null if there is no choice. */
    readonly consistency: Consistency | null;
    readonly isCompact?: boolean;
    readonly onnode: (id: string) => void;
    readonly onconsistency: (level: Consistency) => void;
  }
  const { label, node, consistency, isCompact = false, onnode, onconsistency }: Props = $props();

  const cluster = useCluster();
  const i18n = useI18n();
  const t = $derived(i18n.t.write);
</script>

<label class="field">
  <span class:hidden-text={isCompact}>{label}</span>
  <select
    value={node ?? ''}
    title={label}
    onchange={({ currentTarget }) => onnode(currentTarget.value)}
  >
    {#if node === undefined}<option value="" disabled>{t.noNode}</option>{/if}
    {#each cluster.present.nodes.filter(({ url }) => url !== null) as { id, leads, liveness } (id)}
      {@const remark = liveness === 'live' ? leads && t.leader : i18n.t.cluster.liveness[liveness]}
      <option value={id}>{remark ? `${id} (${remark})` : id}</option>
    {/each}
  </select>
</label>
{#if consistency !== null}
  <label class="field">
    <span class:hidden-text={isCompact}>{t.consistency}</span>
    <select
      value={consistency}
      title={t.levels[consistency]}
      onchange={({ currentTarget }) => onconsistency(Consistency.parse(currentTarget.value))}
    >
      {#each Consistency.options as level (level)}<option value={level}>
          {isCompact ? level : t.levels[level]}
        </option>{/each}
    </select>
  </label>
{/if}

<style>
  .field {
    grid-auto-flow: column;
    align-items: center;
    gap: var(--space-2);
    white-space: nowrap;
  }

  select {
    text-overflow: ellipsis;
  }

  @media (max-width: 40rem) {
    .field {
      flex: auto;
      grid-auto-flow: row;
      gap: 0;
    }
  }
</style>
