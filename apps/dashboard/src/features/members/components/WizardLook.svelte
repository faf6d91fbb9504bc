<script lang="ts">
  import { hindrance } from '../member-actions.js';
  import { findingOf, welcome } from '../logic/finding.js';
  import { useJoinWizard } from '../state/join-wizard.svelte.js';
  import { useActions, useCluster, useI18n } from '../../../state/context.js';
  import type { Applicant } from '../state/join-wizard.svelte.js';

  /** Second step: which node answers at the address, and whether it can join. */
  const { applicant }: { applicant: Applicant } = $props();

  const actions = useActions();
  const cluster = useCluster();
  const i18n = useI18n();
  const joinWizard = useJoinWizard();
  const t = $derived(i18n.t.members.wizard);
  const { address, via, probed, problem } = $derived(applicant);
  const finding = $derived(probed && address ? findingOf(probed, address, cluster.present) : null);
  const hindered = $derived(actions.whyNot('operator') ?? hindrance(cluster.present, i18n.t));
  const facts = $derived(
    probed
      ? [
          [t.identity.id, probed.id],
          [t.identity.cluster, probed.clusterId ?? t.noCluster],
          [t.identity.incarnation, probed.incarnation],
          [t.identity.url, probed.url ?? i18n.t.nodes.none],
        ]
      : [],
  );

  let learner = $state(false);
</script>

<div class="look" role="status" data-finding={finding}>
  {#if problem}
    <p class="problem">{i18n.t.failure.explain(problem)}</p>
    {#if t.advice[problem.code]}<p>{t.advice[problem.code]}</p>{/if}
  {:else if probed && finding}
    <p><b>{t.findings[finding](probed.id)}</b></p>
    <dl>
      {#each facts as [name, value] (name)}
        <dt>{name}</dt>
        <dd class="mono">{value}</dd>
      {/each}
    </dl>
    {#if via}<p class="eyebrow">{t.seen(via)} · <span class="mono">{address}</span></p>{/if}
  {:else}
    <p>{address === null ? t.starting : t.looking(via ?? '', address)}</p>
  {/if}
</div>
{#if finding && welcome.includes(finding)}
  <label class="stay">
    <input type="checkbox" bind:checked={learner} />
    <span>{t.stay} <small>{t.stayHint}</small></span>
  </label>
{/if}
<div class="buttons">
  {#if probed && finding && welcome.includes(finding)}
    <button
      type="button"
      class="button primary"
      disabled={hindered !== null}
      title={hindered}
      onclick={() => void joinWizard.join(learner)}
    >
      {t.join(probed.id)}
    </button>
  {/if}
  {#if address !== null && (problem !== null || probed !== null)}
    <button type="button" class="button" onclick={() => void joinWizard.check(address)}>
      {t.retry}
    </button>
  {/if}
  <button type="button" class="button" onclick={() => joinWizard.reset()}>{t.back}</button>
</div>

<style>
  .look {
    display: grid;
    gap: var(--space-2);
  }

  .problem {
    color: var(--crit);
  }

  dl {
    display: grid;
    grid-template-columns: max-content minmax(0, 1fr);
    gap: 0.125rem var(--space-3);
  }

  dt {
    color: var(--ink-soft);
  }

  dd {
    overflow-wrap: anywhere;
  }

  .stay {
    display: flex;
    gap: var(--space-2);
    min-height: 1.5rem;
  }

  small {
    color: var(--ink-faint);
  }

  .buttons {
    display: flex;
    flex-wrap: wrap;
    gap: var(--space-2);
  }
</style>
