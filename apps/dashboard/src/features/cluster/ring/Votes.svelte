<script lang="ts">
  import { backend } from '../../../api/backend.js';
  import type { NodeView } from '../../../history/cluster/node-view.js';
  import { ballotAt, isCurrent } from '../../../history/timeline/ballot.js';
  import { useCluster } from '../../../state/context.js';

  /** The votes for a node, during its election and shortly afterwards. */
  const { node }: { node: NodeView } = $props();

  const cluster = useCluster();

  /** An election is too short to see, so its result stays this long, ms. */
  const resultMs = 1_500;
  const votes = {
    granted: { text: 'granted', sign: 'M3 6.2 5.2 8.4 9 3.8' },
    refused: { text: 'refused', sign: 'M3.8 3.8 8.2 8.2M8.2 3.8 3.8 8.2' },
    coming: { text: 'cast, in flight', sign: '' },
    open: { text: 'not cast yet', sign: '' },
  };

  const ballot = $derived.by(() => {
    const { id, status } = node;
    if (!status || (status.role === 'follower' && status.leader)) return null;
    const { at, configuration, nodes } = cluster.view;
    // A simulation can be stopped, so its result need not stay.
    const isAnnounced = nodes.some(
      (other) => other.id !== id && other.status?.leader && other.status.term >= status.term,
    );
    if (status.role === 'leader' && isAnnounced && backend().isSimulated) return null;
    const voters = [...new Set(configuration.electorate.flat())];
    const isOver = status.role === 'leader' || status.role === 'follower';
    const last = ballotAt(cluster.history, id, voters, at, isOver ? resultMs : undefined);
    return last && isCurrent(last, status) ? last : null;
  });
</script>

{#if ballot}
  {const granted = $derived(ballot.votes.filter(({ state }) => state === 'granted').length)}
  <span
    role="img"
    aria-label="{ballot.preVote ? 'Pre-votes' : 'Votes'}: {granted} of {ballot.needed} needed"
  >
    {#each ballot.votes as { voter, state } (voter)}
      <svg
        class={state}
        viewBox="-0.5 -0.5 13 13"
        width="{Math.min(1.3, 7 / ballot.votes.length)}em"
      >
        <title>{voter}: {votes[state].text}</title>
        <circle cx="6" cy="6" r="5.4" />
        <path d={votes[state].sign} />
      </svg>
    {/each}
  </span>
{/if}

<style>
  span {
    line-height: 1;
    white-space: nowrap;
    pointer-events: auto;
  }

  svg {
    fill: none;
    stroke: var(--control-line);
    stroke-linecap: round;
  }

  path {
    stroke-width: 1.6;
  }

  .granted {
    stroke: var(--surface);
  }

  .granted circle {
    fill: var(--ok);
    stroke: var(--ok);
  }

  .refused {
    stroke: var(--crit);
  }

  .coming {
    fill: var(--line);
  }
</style>
