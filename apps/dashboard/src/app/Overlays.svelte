<script lang="ts">
  import type { Component } from 'svelte';
  import { useAccess, useConfirmation, useOverlay } from '../state/context.js';
  import type { OverlayName } from '../state/overlay.svelte.js';
  import ConfirmDialog from '../ui/ConfirmDialog.svelte';
  import Dialog from '../ui/Dialog.svelte';
  import { typesOutsideDialog } from './shortcuts.js';

  /** The dialog that is open: at most one. A confirmation never waits for the network. */
  const access = useAccess();
  const confirmation = useConfirmation();
  const overlay = useOverlay();

  const dialogs: Readonly<Record<OverlayName, () => Promise<{ readonly default: Component }>>> = {
    help: () => import('./Help.svelte'),
    join: () => import('../features/members/JoinDialog.svelte'),
    legend: () => import('./Legend.svelte'),
    palette: () => import('./Palette.svelte'),
    repair: () => import('../features/members/RepairDialog.svelte'),
    settings: () => import('./Settings.svelte'),
  };

  function onkeydown(event: KeyboardEvent): void {
    if (overlay.open !== 'palette' || !typesOutsideDialog(event)) return;
    event.preventDefault();
    overlay.typedAhead += event.key;
  }
</script>

<svelte:document {onkeydown} />

{#if confirmation.asked}
  {#key confirmation.asked}
    <ConfirmDialog asked={confirmation.asked} />
  {/key}
{:else if access.isAsking}
  {#await import('./TokenDialog.svelte') then { default: TokenDialog }}
    <TokenDialog />
  {/await}
{:else if overlay.open}
  {#await dialogs[overlay.open]() then { default: Content }}
    <Content />
  {:catch problem}
    <Dialog title="Not loaded" onclose={overlay.close}>
      <p role="alert">This page could not be loaded: {String(problem)}</p>
    </Dialog>
  {/await}
{/if}
