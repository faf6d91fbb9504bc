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
    readonly onnode: (id: string) => void;
    readonly onconsistency: (level: Consistency) => void;
  }
  const { label, node, consistency, onnode, onconsistency }: Props = $props();

  const cluster = useCluster();
  const levels: Readonly<Record<Consistency, string>> = {
    linearizable: 'linearizable',
    lease: 'lease: faster',
    bounded: 'bounded: up to 1 s old',
    local: 'local: may be stale',
  };
</script>

<label class="field">
  {label}
  <select value={node ?? ''} onchange={({ currentTarget }) => onnode(currentTarget.value)}>
    {#if node === undefined}<option value="" disabled>none responding</option>{/if}
    {#each cluster.present.nodes.filter(({ url }) => url !== null) as { id, leads, liveness } (id)}
      {const remark = $derived(liveness === 'live' ? leads && 'leader' : livenessNames[liveness])}
      <option value={id}>{remark ? `${id} (${remark})` : id}</option>
    {/each}
  </select>
</label>
{#if consistency !== null}
  <label class="field">
    Read consistency
    <select
      value={consistency}
      title={levels[consistency]}
      onchange={({ currentTarget }) => onconsistency(Consistency.parse(currentTarget.value))}
    >
      {#each Consistency.options as level (level)}<option value={level}>
          {levels[level]}
        </option>{/each}
    </select>
  </label>
{/if}

<style>
  select {
    text-overflow: ellipsis;
  }
</style>
