<script lang="ts">
  import { action } from '../../actions/action.js';
  import { ifMembers } from '../../actions/what-if/what-if.js';
  import { useActions, useCluster, useI18n } from '../../state/context.js';
  import ActionList from '../../ui/ActionList.svelte';
  import WhatIfTable from '../../ui/WhatIfTable.svelte';
  import { candidatesOf, configurationIndex } from './logic/candidates.js';
  import { changesOf, isJoint, type PlannedRole } from './logic/draft.js';
  import { memberConfirm, whyNoChange } from './member-actions.js';
  import { useMembership } from './membership.svelte.js';

  /** Changes the role of several nodes at once, with a preview. */
  const { onclose }: { onclose: () => void } = $props();

  const actions = useActions();
  const cluster = useCluster();
  const i18n = useI18n();
  const membership = useMembership();
  const t = $derived(i18n.t.members.draft);
  const draft = $state<Record<string, PlannedRole>>({});

  const { present } = $derived(cluster);
  const { members } = $derived(present.configuration);
  // A member that lost its data is a candidate too, but already has a field.
  const candidates = $derived(
    candidatesOf(present).filter(({ id }) => !members.some((member) => member.id === id)),
  );
  const changes = $derived(changesOf(draft, members, candidates));
  const whatIf = $derived(ifMembers(present, changes));
  const apply = $derived.by(() => {
    const confirm = memberConfirm(whatIf, t.confirm, t.word, i18n.t);
    // The members may change while the dialog is open. Send what it shows, so that the leader then refuses it.
    const [shown, expectedIndex] = [changes, configurationIndex(present)];
    return action({
      id: 'members:change',
      group: 'member',
      name: t.apply,
      confirm: { ...confirm, impact: `${t.summary(changes)}. ${confirm.impact}` },
      loses: changes.some(({ type }) => type === 'remove'),
      unavailable:
        actions.whyNot('operator') ??
        whyNoChange(present, i18n.t) ??
        (changes.length === 0 ? t.nothing : null),
      run: () => {
        void membership.change(shown, expectedIndex);
        onclose();
      },
    });
  });
</script>

{#snippet field(id: string, now: PlannedRole, choices: readonly PlannedRole[])}
  <label class="field">
    <b class="mono">{id}</b>
    <select
      class={{ changed: (draft[id] ?? now) !== now }}
      aria-label={t.targetOf(id)}
      value={draft[id] ?? now}
      onchange={({ currentTarget }) => (draft[id] = currentTarget.value as PlannedRole)}
    >
      {#each choices as choice (choice)}
        <option value={choice}>{t.targets[choice]}</option>
      {/each}
    </select>
  </label>
{/snippet}

<section class="card" aria-labelledby="draft-title">
  <div class="form">
    <h2 id="draft-title">{t.title}</h2>
    <div class="fields">
      {#each members as { id, role } (id)}
        {@render field(id, role, ['voter', 'learner', 'out'])}
      {/each}
      {#each candidates as { id } (id)}
        {@render field(id, 'out', ['out', 'learner', 'voter', 'voter-now'])}
      {/each}
    </div>
    <p data-field="draft">
      {#if changes.length === 0}
        {t.hint}
      {:else}
        <b>{t.summary(changes)}.</b>
        {isJoint(changes, members) ? t.joint : t.single}
      {/if}
    </p>
    <ActionList actions={[apply]}>
      <button type="button" class="button" onclick={onclose}>
        {i18n.t.actions.confirm.cancel}
      </button>
    </ActionList>
  </div>
  <WhatIfTable {whatIf} />
</section>

<style>
  section {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(24rem, 100%), 1fr));
    gap: var(--space-5);
    align-items: start;
    padding: var(--space-4);
  }

  .form {
    display: grid;
    gap: var(--space-3);
  }

  .fields {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(8rem, 1fr));
    gap: var(--space-2);
  }

  .changed {
    background: var(--warn-wash);
  }
</style>
