<script lang="ts">
  import { applyId, draftName } from '../chaos-actions.js';
  import { draftOf, noDraft } from '../logic/draft.js';
  import { place, type Unplaceable } from '../logic/plan.js';
  import { ifLinks } from '../../../actions/what-if/what-if.js';
  import { useChaos } from '../state/chaos.svelte.js';
  import { useActions, useCluster, useI18n, useRouter } from '../../../state/context.js';
  import ActionList from '../../../ui/ActionList.svelte';
  import WhatIfTable from '../../../ui/WhatIfTable.svelte';
  import FaultSettings from './FaultSettings.svelte';

  /** The preview: the planned faults and their effect on the cluster. */
  const actions = useActions();
  const cluster = useCluster();
  const i18n = useI18n();
  const router = useRouter();
  const chaos = useChaos();
  const t = $derived(i18n.t.chaos);
  const words = $derived(t.plan);
  const draft = $derived(draftOf(router.params, cluster.view));
  const links = $derived(draft && ifLinks(draft.rules, cluster.view));
  const unplaced = $derived(draft ? place(draft.rules, cluster.view).unplaced : []);
  const reasons = $derived([...new Set(unplaced.map(({ why }) => why))]);
  const problems = $derived([...new Set(chaos.problems.map((one) => i18n.t.failure.explain(one)))]);
  const apply = $derived(actions.find(applyId));

  const waysOf = (reason: Unplaceable) =>
    unplaced.filter(({ why }) => why === reason).map(({ rule }) => rule);
</script>

<section class="card" aria-labelledby="plan-title" data-testid="plan">
  <h2 id="plan-title">{words.title}</h2>
  {#if draft && links}
    <p class="what">{draftName(draft, i18n.t)}</p>
    <ul data-field="consequence">
      <li>{words.sides(links)}</li>
      <li class={{ lost: links.after.electable.length === 0 }}>{words.able(links)}</li>
      <li>{words.leader(links)}</li>
    </ul>
    <WhatIfTable whatIf={links} />
    {#each reasons as reason (reason)}
      <p class="unplaced">{words.unplaced[reason](waysOf(reason))}</p>
    {/each}
  {:else}
    <p class="eyebrow">{words.none}</p>
  {/if}
  <FaultSettings />
  {#if draft && apply}
    <div class="acts" data-field="acts">
      <ActionList actions={[apply]} problem={null} name={words.title} />
      <button type="button" class="button" onclick={() => router.set(noDraft)}>
        {t.partition.clear}
      </button>
    </div>
  {/if}
  {#each problems as problem (problem)}
    <p class="problem" role="status">{problem}</p>
  {/each}
</section>

<style>
  section {
    display: grid;
    align-content: start;
    gap: var(--space-3);
    padding: var(--space-4);
  }

  .what {
    font-size: var(--text-l);
    font-weight: 600;
  }

  ul {
    display: grid;
    gap: var(--space-1);
    color: var(--ink-soft);
  }

  .lost {
    color: var(--crit);
    font-weight: 600;
  }

  .unplaced {
    color: var(--warn);
  }

  .acts {
    display: flex;
    flex-wrap: wrap;
    gap: var(--space-2);
  }

  .acts :global(.button:not(.armed)):first-child:enabled {
    border-color: var(--ink);
    background: var(--ink);
    color: var(--surface);
  }

  .problem {
    padding: var(--space-2);
    border-radius: var(--radius-s);
    background: var(--crit-wash);
    color: var(--crit);
  }
</style>
