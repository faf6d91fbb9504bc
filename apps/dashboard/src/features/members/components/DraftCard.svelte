<script lang="ts">
  import { type Action, action } from '../../../actions/action.js';
  import { hindrance, memberConfirm } from '../member-actions.js';
  import ActionButton from '../../../ui/ActionButton.svelte';
  import WhatIfTable from '../../../ui/WhatIfTable.svelte';
  import { candidatesOf, configurationIndex } from '../logic/candidates.js';
  import { changesOf, type Draft, isJoint, type Target } from '../logic/draft.js';
  import { ifMembers } from '../../../actions/what-if/what-if.js';
  import { useMembership } from '../membership.svelte.js';
  import { useActions, useCluster, useI18n } from '../../../state/context.js';

  /** Changes the role of several nodes at once, with a preview. */
  const actions = useActions();
  const cluster = useCluster();
  const i18n = useI18n();
  const membership = useMembership();
  const t = $derived(i18n.t.members.draft);

  let draft = $state.raw<Draft>({});

  const present = $derived(cluster.present);
  const members = $derived(present.configuration.members);
  // A member that lost its data is a candidate too, but already has a row.
  const candidates = $derived(
    candidatesOf(present).filter(({ id }) => !members.some((member) => member.id === id)),
  );
  const rows = $derived([
    ...members.map(({ id, role }) => ({ id, now: role, choices: ['voter', 'learner', 'out'] })),
    ...candidates.map(({ id }) => ({
      id,
      now: 'out',
      choices: ['out', 'learner', 'voter', 'voter-now'],
    })),
  ] as { id: string; now: Target; choices: Target[] }[]);
  const changes = $derived(changesOf(draft, members, candidates));
  const whatIf = $derived(ifMembers(present, changes));
  const applying = $derived(changes.some(({ type, id }) => membership.isPending(type, id)));
  const apply = $derived<Action>(
    action({
      id: 'members:change',
      group: 'member',
      name: t.apply,
      confirm: memberConfirm(whatIf, t.confirm, t.word, i18n.t),
      busy: applying ? t.applying : null,
      unavailable: actions.whyNot('operator') ?? hindrance(cluster.present, i18n.t),
      run: () => {
        void membership.change(changes, configurationIndex(present));
        draft = {};
      },
    }),
  );
</script>

<section class="card" aria-labelledby="draft-title">
  <h2 id="draft-title">{t.title}</h2>
  <p class="eyebrow">{t.hint}</p>
  <table>
    <thead>
      <tr>
        <th scope="col">{t.node}</th>
        <th scope="col">{t.now}</th>
        <th scope="col">{t.after}</th>
      </tr>
    </thead>
    <tbody>
      {#each rows as { id, now, choices } (id)}
        <tr class={{ changed: (draft[id] ?? now) !== now }}>
          <th scope="row" class="mono">{id}</th>
          <td>{t.targets[now]}</td>
          <td>
            <select
              aria-label={t.targetOf(id)}
              value={draft[id] ?? now}
              onchange={({ currentTarget }) =>
                (draft = { ...draft, [id]: currentTarget.value as Target })}
            >
              {#each choices as choice (choice)}
                <option value={choice}>{t.targets[choice]}</option>
              {/each}
            </select>
          </td>
        </tr>
      {/each}
    </tbody>
  </table>
  {#if changes.length === 0}
    <p class="eyebrow" data-field="draft">{t.nothing}</p>
  {:else}
    <p data-field="draft">
      <b>{t.summary(changes)}.</b>
      {isJoint(changes, members) ? t.joint : t.single}
    </p>
    <WhatIfTable {whatIf} />
    <div class="buttons">
      <ActionButton action={apply} />
      <button type="button" class="button" onclick={() => (draft = {})}>{t.reset}</button>
    </div>
  {/if}
</section>

<style>
  section {
    display: grid;
    gap: var(--space-3);
  }

  th,
  td {
    padding: 0.25rem var(--space-2) 0.25rem 0;
    font-weight: 400;
    text-align: left;
  }

  thead th {
    color: var(--ink-faint);
    font-size: var(--text-s);
  }

  tbody tr {
    border-top: 1px solid var(--line);
  }

  tbody th {
    font-weight: 600;
  }

  .changed > * {
    background: var(--warn-wash);
  }

  select {
    width: 100%;
    min-height: 1.875rem;
    border: 1px solid var(--control-line);
    border-radius: var(--radius-s);
    background: var(--surface);
  }

  .buttons {
    display: flex;
    flex-wrap: wrap;
    gap: var(--space-2);
  }
</style>
