<script lang="ts">
  import type { NodeView } from '@quorate/dashboard/cluster-parts';
  import { usePlayground } from '../page/context.js';
  import type { NodeAction } from './board.js';
  import { useSession } from './session.svelte.js';

  /** A button for each thing that the visitor can do to a node now. */
  const { node }: { node: NodeView } = $props();
  const playground = usePlayground();
  const session = useSession();

  const labels: Readonly<Record<NodeAction, string>> = {
    timer: 'Expire its timer',
    write: 'Write',
    read: 'Read',
    heartbeat: 'Send heartbeats',
    crash: 'Crash',
    restart: 'Restart',
  };

  const moves = $derived(
    Object.entries(labels)
      .map(([action, label]) => ({ move: `${action} ${node.id}`, label }))
      .filter(({ move }) => playground.board?.possible.includes(move)),
  );
</script>

<div>
  <b class="mono">{node.id}</b>
  {#each moves as { move, label } (move)}
    <button
      type="button"
      class="button"
      aria-label="{node.id}: {label}"
      data-repeats
      onclick={() => session.move(move)}
    >
      {label}
    </button>
  {:else}
    {node.liveness === 'live' ? 'only replies to messages' : 'stays down'}
  {/each}
</div>

<style>
  div {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--space-1);
    min-height: var(--control);
    color: var(--ink-soft);
  }

  b {
    margin-right: var(--space-1);
    color: var(--ink);
  }

  .button {
    border-color: var(--control-line);
  }
</style>
