<script lang="ts">
  import { useJoinWizard } from '../state/join-wizard.svelte.js';
  import { useCluster, useI18n } from '../../../state/context.js';
  import WizardChoice from './WizardChoice.svelte';
  import WizardJoining from './WizardJoining.svelte';
  import WizardLook from './WizardLook.svelte';

  /** Adds one node in steps: choose, check, learner, voter. */
  const cluster = useCluster();
  const i18n = useI18n();
  const joinWizard = useJoinWizard();
  const t = $derived(i18n.t.members.wizard);
  const steps = ['choose', 'look', 'learner', 'voter'] as const;

  const applicant = $derived(joinWizard.applicant);
  const membership = $derived(
    cluster.present.nodes.find(({ id }) => id === applicant?.probed?.id)?.membership,
  );
  const step = $derived.by(() => {
    if (!applicant) return 'choose';
    if (!applicant.joined) return 'look';
    return membership === 'voter' ? 'voter' : 'learner';
  });
</script>

<section class="card" aria-labelledby="wizard-title" data-step={step}>
  <h2 id="wizard-title">{t.title}</h2>
  <ol>
    {#each steps as name, at (name)}
      <li
        class={{ done: at <= steps.indexOf(step) }}
        aria-current={name === step ? 'step' : undefined}
      >
        {t.steps[name]}
      </li>
    {/each}
  </ol>
  {#if !applicant}
    <WizardChoice />
  {:else if !applicant.joined}
    <WizardLook {applicant} />
  {:else}
    <WizardJoining id={applicant.probed?.id ?? ''} />
  {/if}
</section>

<style>
  section {
    display: grid;
    gap: var(--space-3);
  }

  ol {
    display: flex;
    gap: 3px;
  }

  li {
    flex: 1;
    padding-top: 0.375rem;
    border-top: 3px dotted var(--control-line);
    color: var(--ink-faint);
    font-size: var(--text-s);
  }

  .done {
    border-top: 3px solid var(--follower);
    color: var(--ink);
  }
</style>
