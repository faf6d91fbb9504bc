<script lang="ts">
  import { reachability } from '../../../history/faults/reachability.js';
  import { useActions, useCluster } from '../../../state/context.js';
  import { href } from '../../../state/route.js';
  import { splitId } from '../../faults/fault-actions.js';
  import FaultLine from '../../faults/FaultLine.svelte';
  import { linkOf, trafficAt } from '../ring/traffic.js';
  import MessageList from './MessageList.svelte';
  import { count } from '../../../text/phrases.js';

  /** The link between two nodes. `subject` names them, as `n1~n2`. */
  const { subject }: { subject: string } = $props();

  const actions = useActions();
  const cluster = useCluster();

  const ends = $derived(subject.split('~'));
  const links = $derived(
    reachability(cluster.view).filter(({ from, to }) => ends.includes(from) && ends.includes(to)),
  );
  const traffic = $derived(trafficAt(cluster.history, cluster.view.at));
</script>

{#each links as { from, to, faults, error } (from)}
  {@const link = linkOf(from, to)}
  <p>
    {from} → {to}: {count(Math.round(traffic.get(link)?.rate ?? 0), 'message')} per second
    {#if actions.find(splitId)}
      <a class="button" href={href('cluster', null, { link, effect: 'cut' })}>Inject a fault…</a>
    {/if}
  </p>
  {#if error !== null}<p>No connection{error && `: ${error}`}.</p>{/if}
  {#each faults as fault (fault.key)}<FaultLine {fault} />{/each}
{/each}
<h3>Latest messages</h3>
<MessageList {subject} />

<style>
  p,
  h3 {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: space-between;
    margin-block: var(--space-2);
    font-size: var(--text-m);
  }
</style>
