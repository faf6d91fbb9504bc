<script lang="ts">
  import { type Action, byRank } from '../actions/action.js';
  import type { Problem } from '../api/failure.js';
  import { useConfirmation, useI18n } from '../state/context.js';
  import ActionButton from './ActionButton.svelte';

  interface Props {
    actions: readonly Action[];
    /** The error of the last action. */
    problem: Problem | null;
    name: string;
  }
  const { actions, problem, name }: Props = $props();

  const confirmation = useConfirmation();
  const i18n = useI18n();
  const words = $derived(i18n.t.actions.confirm);
  const armed = $derived(actions.find(({ id }) => confirmation.isArmed(id)));
</script>

{#if actions.length > 0}
  <div class="buttons" role="group" aria-label={words.on(name)}>
    {#each byRank(actions) as { rank, actions: acts } (rank)}
      <span class={rank}>
        {#each acts as action (action.id)}
          <ActionButton {action} />
        {/each}
      </span>
    {/each}
  </div>
{/if}
{#if armed?.confirm}
  <p class="impact" id="{armed.id}-impact" data-field="impact">
    {armed.confirm.impact}
    {words.takeBack}
  </p>
{/if}
{#if problem}
  <p class="problem" role="status" data-field="problem">{i18n.t.failure.explain(problem)}</p>
{/if}

<style>
  .buttons {
    display: flex;
    flex-wrap: wrap;
    gap: var(--space-2) var(--space-5);
  }

  span {
    display: flex;
    flex-wrap: wrap;
    gap: var(--space-2);
  }

  .main > :global(.button:not(.armed)) {
    border-color: var(--ink);
    background: var(--ink);
    color: var(--surface);
  }

  .danger > :global(.button:not(.armed, :disabled)) {
    background: none;
    color: var(--crit);
  }

  :is(.danger, .machine):not(:first-child) {
    padding-left: var(--space-5);
    border-left: 1px solid var(--line);
  }

  .impact {
    color: var(--crit);
    font-size: var(--text-s);
  }

  .problem {
    padding: var(--space-2);
    border-radius: var(--radius-s);
    background: var(--crit-wash);
    color: var(--crit);
  }
</style>
