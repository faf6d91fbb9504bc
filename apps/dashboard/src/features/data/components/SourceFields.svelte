<script lang="ts">
  import { Consistency } from '@quorate/contract';
  import { useCluster } from '../../../state/context.js';
  import { livenessNames } from '../../../text/cluster.js';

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
  const levels: Readonly<Record<Consistency, string>> = {
    linearizable: 'linearizable: always current',
    lease: 'lease: current, faster',
    bounded: 'bounded: at most 1 s old',
    local: 'local: may be stale',
  };
</script>

<label class="field">
  <span class:hidden-text={isCompact}>{label}</span>
  <select
    value={node ?? ''}
    title={label}
    onchange={({ currentTarget }) => onnode(currentTarget.value)}
  >
    {#if node === undefined}<option value="" disabled>none answers</option>{/if}
    {#each cluster.present.nodes.filter(({ url }) => url !== null) as { id, leads, liveness } (id)}
      {@const remark = liveness === 'live' ? leads && 'leader' : livenessNames[liveness]}
      <option value={id}>{remark ? `${id} (${remark})` : id}</option>
    {/each}
  </select>
</label>
{#if consistency !== null}
  <label class="field">
    <span class:hidden-text={isCompact}>Consistency</span>
    <select
      value={consistency}
      title={levels[consistency]}
      onchange={({ currentTarget }) => onconsistency(Consistency.parse(currentTarget.value))}
    >
      {#each Consistency.options as level (level)}<option value={level}>
          {isCompact ? level : levels[level]}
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
