<script lang="ts">
  import { Consistency } from '@quorate/contract';
  import { useCluster } from '../../../state/context.js';
  import { livenessNames } from '../../../text/cluster.js';
  import { chooseNode } from '../logic/choose-node.js';

  interface Props {
    /** The label of the list of nodes. */
    readonly label: string;
    /** null for whichever node leads. */
    readonly chosen: string | null;
    /** null if there is no choice. */
    readonly consistency: Consistency | null;
    readonly onnode: (id: string | null) => void;
    readonly onconsistency: (level: Consistency) => void;
  }
  const { label, chosen, consistency, onnode, onconsistency }: Props = $props();

  const cluster = useCluster();
  const nodes = $derived(cluster.present.nodes.filter(({ url }) => url !== null));
  const fallback = $derived(chooseNode(cluster.present, null));
  const levels: Readonly<Record<Consistency, string>> = {
    linearizable: 'linearizable',
    lease: 'lease: faster',
    bounded: 'bounded: up to 1 s old',
    local: 'local: may be stale',
  };
</script>

<label class="field">
  {label}
  <select
    value={nodes.find(({ id }) => id === chosen)?.id ?? ''}
    onchange={({ currentTarget }) => onnode(currentTarget.value || null)}
  >
    <option value="">
      the leader ({fallback?.leads
        ? fallback.id
        : fallback
          ? `none, so ${fallback.id}`
          : 'unknown'})
    </option>
    {#each nodes as { id, leads, liveness } (id)}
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
      {#each Consistency.options as level (level)}
        <option value={level}>
          {levels[level]}
        </option>
      {/each}
    </select>
  </label>
{/if}

<style>
  select {
    text-overflow: ellipsis;
  }
</style>
