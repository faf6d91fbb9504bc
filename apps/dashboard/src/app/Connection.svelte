<script lang="ts">
  import { clock } from '../text/notation.js';
  import { useCluster, usePlayhead } from '../state/context.js';
  import { count } from '../text/phrases.js';

  /** Shows whether the page is live, and how many nodes are connected. */
  const cluster = useCluster();
  const playhead = usePlayhead();
  const { supervisor, nodes } = $derived(cluster.view);
  const heard = $derived(nodes.filter(({ liveness }) => liveness === 'live').length);
</script>

<p class={supervisor} data-field="supervisor">
  {#if !playhead.isLive}
    <span class="past mono">As it was at {clock(cluster.view.at)}</span>
  {:else if supervisor === 'open'}
    <i aria-hidden="true"></i>
    <span class="words" title="{heard} of {count(nodes.length, 'node')} connected">
      <span class="hidden-text">Connected.</span>Live
    </span>
  {:else if cluster.view.verdict.health !== 'disconnected'}
    {const problem = $derived(
      supervisor === 'connecting' ? 'Connecting to the server' : 'Server unreachable, trying again',
    )}
    <span title={problem}>{problem}</span>
  {/if}
</p>

<style>
  p {
    flex: 1 0 auto;
    display: flex;
    align-items: center;
    justify-content: flex-end;
    gap: var(--space-2);
    min-width: 0;
    color: var(--ink-soft);
    font-size: var(--text-s);
  }

  span {
    overflow: hidden;
    text-overflow: ellipsis;
  }

  i {
    flex: none;
    width: 8px;
    height: 8px;
    border-radius: 50%;
    background: var(--ok);
  }

  .closed {
    color: var(--crit);
  }

  /* The verdict gets the room first. The time bar shows the time too. */
  @media (max-width: 80rem) {
    p {
      flex-basis: 8px;
    }

    .past {
      display: none;
    }
  }

  @media (max-width: 44rem) {
    .words {
      display: none;
    }
  }
</style>
