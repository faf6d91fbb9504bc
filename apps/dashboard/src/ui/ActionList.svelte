<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { Action } from '../actions/action.js';
  import type { Problem } from '../api/failure.js';
  import { useConfirmation } from '../state/context.js';
  import ActionButton from './ActionButton.svelte';
  import { failureText } from '../text/failure.js';

  interface Props {
    actions: readonly Action[];
    /** The error of the last action. */
    problem?: Problem | null;
    /** What the actions apply to, for screen readers. */
    name?: string;
    /** One below the other, as in a menu. */
    stacked?: boolean;
    /** Follows the last button. */
    children?: Snippet;
  }
  /** Buttons for actions, and the effect of the one that waits for its second click. */
  const { actions, problem = null, name, stacked = false, children }: Props = $props();

  const confirmation = useConfirmation();
  const armed = $derived(actions.find(({ id }) => confirmation.isArmed(id)));
</script>

<div
  class={stacked ? 'menu-items' : 'buttons'}
  role="group"
  aria-label={name && `Actions on ${name}`}
>
  {#each actions as action (action.id)}
    <ActionButton {action} />
  {/each}
  {@render children?.()}
</div>
{#if armed?.confirm}
  <p id="{armed.id}-impact" data-field="impact">
    {armed.confirm.impact}
    Esc cancels.
  </p>
{/if}
{#if problem}
  <p class="problem" role="status" data-field="problem">{failureText(problem)}</p>
{/if}

<style>
  .buttons {
    display: flex;
    flex-wrap: wrap;
    gap: var(--space-1);
  }

  /* The text must not widen a table cell or a menu: the button would move away before the second click. */
  p {
    contain: inline-size;
    width: 100%;
    margin-top: var(--space-1);
    color: var(--warn);
    font-size: var(--text-s);
    white-space: normal;
  }
</style>
