<script lang="ts">
  import { useCluster, useI18n, usePlayhead } from '../../../state/context.js';
  import QuorumBox from './QuorumBox.svelte';

  /** The voters; two sets of them while two configurations are in force. */
  const cluster = useCluster();
  const i18n = useI18n();
  const playhead = usePlayhead();
  const t = $derived(i18n.t.members.quorum);
  const view = $derived(cluster.view);
  const electorate = $derived(view.configuration.electorate);
  const joint = $derived(electorate.length > 1);
  const standing = $derived(view.availability);
  const leader = $derived(view.nodes.find((node) => node.leads)?.status);
  const titles = $derived(joint ? [t.next, t.old] : [t.now]);
</script>

<section class="card" aria-labelledby="quorum-title" data-joint={joint}>
  <h2 id="quorum-title">{t.title}</h2>
  {#if view.configuration.members.length === 0}
    <p>{t.none}</p>
  {:else}
    <p data-field="rule">
      {joint ? t.joint : t.rule(standing.voters.length, standing.quorum)}
      <b class={{ crit: standing.tolerance < 0, warn: standing.tolerance === 0 }}>
        {t.spare(standing.tolerance)}
      </b>
    </p>
    <div class="boxes">
      {#each electorate as voters, at (at)}
        {#if at > 0}<p class="both">{t.both}</p>{/if}
        <QuorumBox
          title={titles[at] ?? ''}
          {voters}
          needed={standing.majorities[at]?.quorum ?? 0}
        />
      {/each}
    </div>
    {#if leader}
      <p class="eyebrow">
        {leader.configurationCommitted
          ? t.committed(leader.configurationIndex)
          : t.uncommitted(leader.configurationIndex)}
        {#if !playhead.isLive}{t.past}{/if}
      </p>
    {/if}
  {/if}
</section>

<style>
  section {
    display: grid;
    gap: var(--space-3);
  }

  .crit {
    color: var(--crit);
  }

  .warn {
    color: var(--warn);
  }

  .boxes {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--space-3);
  }

  .both {
    font-weight: 600;
  }
</style>
