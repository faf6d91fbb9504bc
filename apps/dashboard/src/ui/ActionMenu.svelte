<script lang="ts">
  import { type Action, byRank } from '../actions/action.js';
  import { useConfirmation, useI18n } from '../state/context.js';
  import ActionButton from './ActionButton.svelte';
  import Icon from './Icon.svelte';

  interface Props {
    actions: readonly Action[];
    /** For example `Actions on n1`. */
    name: string;
  }
  /** A menu with the less important actions. Esc closes it. */
  const { actions, name }: Props = $props();

  const confirmation = useConfirmation();
  const i18n = useI18n();
  const id = $props.id();
  const armed = $derived(actions.find((action) => confirmation.isArmed(action.id)));
  /** Between the menu and its button or the edge of the screen, px. */
  const gap = 8;
  let opener: HTMLButtonElement;
  let open = $state(false);
  let place = $state('');

  function ontoggle({ newState }: ToggleEvent): void {
    open = newState === 'open';
    // An action may have opened a dialog, which closes the menu. Do not cancel that confirmation.
    if (!open && armed) confirmation.withdraw();
  }

  /** Below or above its button, where there is more room, and on the screen. */
  function onbeforetoggle(): void {
    const { top, bottom, right } = opener.getBoundingClientRect();
    const { clientWidth, clientHeight } = document.documentElement;
    const [above, below] = [top - gap, clientHeight - bottom - gap];
    place = [
      `right: ${Math.max(gap, clientWidth - right)}px`,
      below >= above ? `top: ${bottom + gap}px` : `bottom: ${clientHeight - top + gap}px`,
      `max-height: ${Math.max(above, below) - gap}px`,
    ].join(';');
  }
</script>

<button
  bind:this={opener}
  type="button"
  class="button icon"
  popovertarget={id}
  aria-label={name}
  aria-expanded={open}
  disabled={actions.length === 0}
>
  <Icon name="more" />
</button>
<div {id} popover="auto" role="group" aria-label={name} style={place} {ontoggle} {onbeforetoggle}>
  {#each byRank(actions) as { rank, actions: acts } (rank)}
    <section class={rank}>
      {#each acts as action (action.id)}
        <ActionButton {action} />
        {#if action === armed && action.confirm}
          <p id="{action.id}-impact" data-field="impact">
            {action.confirm.impact}
            {i18n.t.actions.confirm.takeBack}
          </p>
        {/if}
      {/each}
    </section>
  {/each}
</div>

<style>
  div {
    position: fixed;
    inset: auto;
    width: max-content;
    max-width: min(16rem, calc(100vw - 1rem));
    margin: 0;
    padding: var(--space-2);
    overflow-y: auto;
    border: 1px solid var(--control-line);
    border-radius: var(--radius-s);
    background: var(--surface);
    color: var(--ink);
    box-shadow: var(--shadow);
    white-space: normal;
  }

  section {
    display: grid;
  }

  section + section {
    margin-top: var(--space-1);
    padding-top: var(--space-1);
    border-top: 1px solid var(--line);
  }

  div :global(.button) {
    justify-content: flex-start;
    min-height: var(--row);
    border-color: transparent;
    background: none;
    text-align: left;
  }

  div :global(.button:hover) {
    background: var(--inset);
  }

  div :global(.button.armed) {
    border-color: var(--crit);
    background: var(--crit-wash);
  }

  .danger :global(.button:not(.armed, :disabled)) {
    color: var(--crit);
  }

  p {
    padding: var(--space-1) var(--space-2);
    color: var(--crit);
    font-size: var(--text-s);
    text-align: left;
  }
</style>
