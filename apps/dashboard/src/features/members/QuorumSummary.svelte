<script lang="ts">
  import { useCluster, useI18n } from '../../state/context.js';

  /** How many voters work and how many are needed; for both sets of voters in a joint configuration. */
  const cluster = useCluster();
  const i18n = useI18n();
  const t = $derived(i18n.t.members.quorum);
  const { availability, verdict } = $derived(cluster.view);
  const { majorities, tolerance } = $derived(availability);
</script>

<p data-field="quorum">
  {#if verdict.health === 'empty'}
    {t.none}
  {:else if verdict.tolerance !== null}
    {majorities
      .map(({ working, voters, quorum }, at) => {
        const figures = t.working(working.length, voters.length, quorum);
        return majorities.length === 1
          ? figures
          : `${at === 0 ? t.next : t.old} (${voters.join(', ')}): ${figures}`;
      })
      .join(' ')}
    <b class={{ problem: tolerance < 0, warning: tolerance === 0 }}>{t.tolerance(tolerance)}</b>
  {/if}
</p>

<style>
  p {
    color: var(--ink-soft);
  }

  b {
    font-weight: 600;
  }
</style>
