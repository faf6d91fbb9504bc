<script lang="ts">
  import { type Action, isLoss } from '../actions/action.js';
  import { perform } from '../actions/perform.js';
  import { useActions, useConfirmation } from '../state/context.js';
  import Dialog from './Dialog.svelte';
  import { verbatim } from './verbatim.js';
  import WhatIfTable from './WhatIfTable.svelte';

  /** Shows the effect of an action and asks for confirmation. For the most dangerous actions, a word must be typed. */
  const { asked }: { asked: Action } = $props();

  const actions = useActions();
  const confirmation = useConfirmation();
  /**
   * The action as it is offered now; null once it is gone. The dialog stays open then, because the letters that the user is
   * typing would become shortcuts.
   */
  const action = $derived(actions.find(asked.id) ?? confirmation.ofButton);
  const confirm = $derived(action?.confirm);
  const obstacle = $derived(
    action
      ? (action.unavailable ?? action.busy)
      : 'This action is no longer available, because the cluster has changed. Nothing was done.',
  );
  let typed = $state('');
  let hasOption = $state(false);
  let accepted = false;

  const isBlocked = $derived(
    obstacle !== null || (confirm?.grade === 'typed' && typed.trim() !== confirm.word),
  );

  function accept(event: SubmitEvent): void {
    event.preventDefault();
    if (!action || isBlocked) return;
    accepted = true;
    perform(hasOption ? { ...action, ...confirm?.option } : action, confirmation);
  }

  function focusAfter(opener: HTMLElement): HTMLElement {
    // The button may disappear after the action, so keep the focus in the panel.
    return (accepted && opener.closest<HTMLElement>('[data-node][tabindex]')) || opener;
  }
</script>

<Dialog title={asked.name} onclose={confirmation.withdraw} {focusAfter}>
  <form onsubmit={accept} data-testid="confirmation" data-grade={confirm?.grade}>
    {#if confirm}
      <p class="impact" data-field="impact">{confirm.impact}</p>
      {#if confirm.whatIf}
        <WhatIfTable whatIf={confirm.whatIf} />
      {/if}
      {#if confirm.option}
        <label><input type="checkbox" bind:checked={hasOption} /> {confirm.option.label}</label>
      {/if}
      {#if confirm.grade === 'typed'}
        <label class="field">
          Type {confirm.word} to confirm
          <input bind:value={typed} {...verbatim} />
        </label>
      {/if}
    {/if}
    {#if obstacle}
      <p class="impact" role="alert">{obstacle}</p>
    {/if}
    <footer>
      <button type="button" class="button" onclick={confirmation.withdraw}>Cancel</button>
      <button
        class={['button', isLoss(action ?? asked) ? 'danger' : 'primary']}
        disabled={isBlocked}
      >
        {(confirm ?? asked.confirm ?? asked).name}
      </button>
    </footer>
  </form>
</Dialog>

<style>
  form {
    display: grid;
    gap: var(--space-4);
  }

  .impact {
    color: var(--ink-soft);
  }

  footer {
    display: flex;
    flex-wrap: wrap;
    justify-content: flex-end;
    gap: var(--space-2);
  }
</style>
