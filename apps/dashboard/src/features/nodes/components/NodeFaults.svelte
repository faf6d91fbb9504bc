<script lang="ts">
  import FaultLine from '../../faults/FaultLine.svelte';
  import { standingFaults } from '../../../history/faults/standing-faults.js';
  import type { NodeView } from '../../../history/cluster/cluster-view.js';
  import { useCluster, useI18n } from '../../../state/context.js';

  /** Injected faults on the links of this node. */
  const { node }: { node: NodeView } = $props();

  const cluster = useCluster();
  const i18n = useI18n();
  const t = $derived(i18n.t.nodes.faults);
  const faults = $derived(
    standingFaults(cluster.view).filter(({ ways }) =>
      ways.some(({ from, to }) => from === node.id || to === node.id),
    ),
  );
</script>

<section class="card" aria-labelledby="faults-title">
  <h2 id="faults-title">{t.title}</h2>
  <ul>
    {#each faults as fault (fault.key)}
      <li><FaultLine {fault} /></li>
    {:else}
      <li>{node.status?.faults === null ? t.impossible : t.none}</li>
    {/each}
  </ul>
</section>
