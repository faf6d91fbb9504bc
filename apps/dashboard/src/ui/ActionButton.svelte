<script lang="ts">
  import { onDestroy } from 'svelte';
  import { type Action, isLoss } from '../actions/action.js';
  import { press } from '../actions/perform.js';
  import { useConfirmation } from '../state/context.js';

  interface Props {
    action: Action;
  }
  /** A button for one action. A dangerous action needs a second click. */
  const { action }: Props = $props();

  const confirmation = useConfirmation();
  const armed = $derived(confirmation.isArmed(action.id));
  const waiting = $derived(armed && !confirmation.settled);
  let button: HTMLButtonElement;
  let isShown = $state(true);
  onDestroy(() => (isShown = false));

  function click(): void {
    press(action, confirmation, () => (isShown ? action : null));
    const asks = confirmation.isArmed(action.id) || confirmation.asked !== null;
    const ran = action.unavailable === null && !asks;
    if (!ran) return;
    // In a menu, another action is now at the place of this one.
    button.closest<HTMLElement>('[popover]')?.hidePopover();
    // The button may disappear after the action, so keep the focus in the panel.
    button.closest<HTMLElement>('[data-node], section[tabindex]')?.focus({ preventScroll: true });
  }
</script>

<button
  bind:this={button}
  type="button"
  class={['button', { armed, loss: isLoss(action) }]}
  disabled={action.unavailable !== null}
  aria-disabled={action.busy !== null || waiting}
  aria-label={armed ? action.confirm?.name : (action.busy ?? action.name)}
  aria-describedby={armed ? `${action.id}-impact` : undefined}
  aria-keyshortcuts={action.key ?? undefined}
  title={action.unavailable ?? action.confirm?.impact}
  onclick={click}
>
  {#if armed}
    <span class="clamped">{action.confirm?.name}</span>
  {:else}
    {action.busy ?? action.label}
  {/if}
</button>

<style>
  .loss:enabled {
    color: var(--crit);
  }

  .button.armed {
    border-color: currentColor;
    background: var(--warn-wash);
    color: var(--warn);
    font-weight: 600;
  }

  .armed.loss {
    background: var(--crit-wash);
    color: var(--crit);
  }
</style>
