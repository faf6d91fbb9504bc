<script lang="ts">
  import { action } from '../../actions/action.js';
  import { ifMembers } from '../../actions/what-if/what-if.js';
  import { useActions, useCluster } from '../../state/context.js';
  import ActionList from '../../ui/ActionList.svelte';
  import WhatIfTable from '../../ui/WhatIfTable.svelte';
  import { candidatesOf, configurationIndex } from './logic/candidates.js';
  import { changesOf, isJoint, type PlannedRole } from './logic/draft.js';
  import { memberConfirm, whyNoChange } from './member-actions.js';
  import { useMembership } from './membership.svelte.js';
  import { memberWords } from './words.js';

  /** Changes the role of several nodes at once, with a preview. */
  const { onclose }: { onclose: () => void } = $props();

  const actions = useActions();
  const cluster = useCluster();
  const membership = useMembership();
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
    const confirm = memberConfirm(whatIf, 'Change it', 'membership');
    // The members may change while the dialog is open. Send what it shows, so that the leader then refuses it.
    const [shown, expectedIndex] = [changes, configurationIndex(present)];
    return action({
      id: 'members:change',
      group: 'member',
      name: 'Change the membership',
      confirm: { ...confirm, impact: `${memberWords.draft.summary(changes)}. ${confirm.impact}` },
      loses: changes.some(({ type }) => type === 'remove'),
      unavailable:
        actions.whyNot('operator') ??
        whyNoChange(present) ??
        (changes.length === 0 ? 'No changes.' : null),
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
      aria-label="New role of {id}"
      value={draft[id] ?? now}
      onchange={({ currentTarget }) => (draft[id] = currentTarget.value as PlannedRole)}
    >
      {#each choices as choice (choice)}
        <option value={choice}>{memberWords.draft.targets[choice]}</option>
      {/each}
    </select>
  </label>
{/snippet}

<section class="card" aria-labelledby="draft-title">
  <div class="form">
    <h2 id="draft-title">Several changes at once</h2>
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
        Either all changes take effect, or none.
      {:else}
        <b>{memberWords.draft.summary(changes)}.</b>
        {isJoint(changes, members)
          ? 'More than one voter changes: until the change is committed, each decision needs a majority of the old and of the new voters.'
          : 'At most one voter changes: old and new majorities overlap.'}
      {/if}
    </p>
    <ActionList actions={[apply]}>
      <button type="button" class="button" onclick={onclose}> Cancel </button>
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
