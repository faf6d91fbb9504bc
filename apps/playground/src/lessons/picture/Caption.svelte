<script lang="ts">
  import { type NodeView, nodeStateOf, Votes } from '@quorate/dashboard/cluster-parts';
  import { stateNames, integer, useCluster, usePlayhead } from '@quorate/dashboard/parts';
  import { usePlayground } from '../../page/context.js';
  import type { Detail } from '../lesson.js';
  import { colourOfValue } from './colours.js';

  /** What a lesson shows beside a node. */
  const { node, shows }: { node: NodeView; shows: readonly Detail[] } = $props();

  const playground = usePlayground();
  const cluster = useCluster();
  const playhead = usePlayhead();

  const { id, status } = $derived(node);
  const isRunning = $derived(node.liveness === 'live');
  /** It knows only the present. */
  const simulation = $derived(playhead.isLive && isRunning ? playground.simulation : undefined);
  const value = $derived(simulation?.value(id));
  const electionAt = $derived(simulation?.isStopped ? simulation.electionAt(id) : null);
  const votedFor = $derived(status?.role === 'follower' && !status.leader ? status.votedFor : null);
</script>

<div>
  {#if shows.includes('roles')}<b>{stateNames[nodeStateOf(node).word]}</b>{/if}
  {#if shows.includes('terms') && status}<span>term {status.term}</span>{/if}
</div>
<div>
  {#if shows.includes('votes') && isRunning}
    <Votes {node} />
    {#if votedFor !== null && votedFor !== id}<span>voted for {votedFor}</span>{/if}
  {/if}
  {#if shows.includes('timers') && electionAt !== null}
    <span>{integer(Math.max(0, Math.round(electionAt - cluster.view.at)))} ms left</span>
  {/if}
  {#if shows.includes('values') && simulation}
    <span class={['value', { none: !value }]} style:background={value && colourOfValue(value)}>
      {value ?? 'no value'}
    </span>
  {/if}
</div>

<style>
  div {
    display: grid;
  }

  div:not(:has(:global(*))) {
    display: none;
  }

  b {
    color: var(--ink);
    font-weight: 600;
  }

  .value {
    justify-self: center;
    min-width: 2.75em;
    padding: 0.0625em 0.5em;
    border-radius: 4px;
    background: #48515f;
    color: white;
    font-size: 1.15em;
    font-weight: 600;
    text-align: center;
  }

  .none {
    background: var(--inset);
    color: var(--ink-soft);
    font-size: 1em;
    font-weight: 400;
  }
</style>
