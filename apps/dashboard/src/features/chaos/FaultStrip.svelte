<script lang="ts">
  import { healAllId } from './chaos-actions.js';
  import { isolatedNode } from './logic/isolated-node.js';
  import { standingFaults } from '../../history/faults/standing-faults.js';
  import { href } from '../../state/route.js';
  import { useActions, useCluster, useI18n, usePlayhead } from '../../state/context.js';
  import ActionButton from '../../ui/ActionButton.svelte';

  /**
   * Above every page while any injected fault is active, whatever moment the page shows, so that its effects
   * are not mistaken for a bug.
   */
  const actions = useActions();
  const cluster = useCluster();
  const i18n = useI18n();
  const playhead = usePlayhead();
  const t = $derived(i18n.t.chaos);
  const faults = $derived(standingFaults(cluster.present));
  const soonest = $derived(Math.min(...faults.map(({ leftMs }) => leftMs)));
  const owners = $derived([...new Set(faults.flatMap(({ owner }) => owner ?? []))]);
  const isolated = $derived(
    isolatedNode(
      faults,
      cluster.present.nodes.map(({ id }) => id),
    ),
  );
  /** Faults with the same effect, grouped. */
  const kinds = $derived(
    [...new Set(faults.map(({ effect }) => t.effect(effect)))].map((effect) => {
      const alike = faults.filter((fault) => t.effect(fault.effect) === effect);
      return { effect, ways: t.ways(alike.flatMap(({ ways }) => ways)) };
    }),
  );
  const healAll = $derived(actions.find(healAllId));
</script>

{#if faults.length > 0}
  <section aria-label={t.strip.label} data-testid="fault-strip">
    <svg width="16" height="16" viewBox="0 0 16 16" aria-hidden="true">
      <path d="M9.2 1 3 9.2h4L6.2 15 13 6.4H8.6Z" fill="currentColor" />
    </svg>
    <strong>
      {isolated === null ? t.strip.count(faults.length) : t.strip.isolated(isolated)}
    </strong>
    {#if !playhead.isLive}<span>{t.strip.now}</span>{/if}
    {#if isolated === null}
      <span class="what">
        {#each kinds as { effect, ways } (effect)}
          <span><span class="mono">{ways}</span> {effect}</span>
        {/each}
      </span>
    {/if}
    {#if owners.length > 0}<span class="soft">{t.strip.by(owners)}</span>{/if}
    <span class="soft">
      {t.strip.next(
        t.list.left(Math.ceil(soonest / 1_000)),
        isolated === null && faults.length > 1,
      )}
    </span>
    <span class="acts">
      <a class="button" href={href('cluster')}>{t.strip.show}</a>
      {#if healAll}
        <ActionButton action={healAll} />
      {/if}
    </span>
  </section>
{/if}

<style>
  section {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--space-1) var(--space-3);
    padding: var(--space-2) var(--space-5);
    border-bottom: 1px solid var(--warn);
    background: var(--warn-wash);
  }

  svg {
    color: var(--warn);
  }

  .what {
    display: flex;
    flex-wrap: wrap;
    gap: 0 var(--space-3);
    min-width: 0;
    overflow-wrap: anywhere;
  }

  .soft {
    color: var(--ink-soft);
  }

  .acts {
    display: flex;
    gap: var(--space-2);
    margin-left: auto;
  }

  @media (max-width: 44rem) {
    section {
      padding: var(--space-2) var(--space-3);
    }

    .what {
      display: none;
    }
  }
</style>
