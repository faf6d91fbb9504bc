<script lang="ts">
  import { type PrefixRemoval, typedAbove } from '../state/prefix-removal.svelte.js';
  import { useI18n } from '../../../state/context.js';

  interface Props {
    readonly removal: PrefixRemoval;
    readonly onclose: () => void;
  }
  /** Shows which keys will be deleted, then the progress. */
  const { removal, onclose }: Props = $props();

  const i18n = useI18n();
  const t = $derived(i18n.t.data);
  const { extent, removed, state: stage } = $derived(removal);
  const keys = $derived(extent?.keys ?? 0);
  let typed = $state('');
  const isConfirmed = $derived(keys > 0 && (keys <= typedAbove || typed.trim() === String(keys)));
  const isOver = $derived(stage === 'done' || stage === 'stopped' || stage === 'failed');

  function open(dialog: HTMLDialogElement): void {
    dialog.showModal();
  }

  function accept(event: SubmitEvent): void {
    event.preventDefault();
    if (isConfirmed && stage === 'ready') void removal.run();
  }
</script>

<dialog {@attach open} aria-labelledby="removal-title" {onclose}>
  <form onsubmit={accept} data-testid="removal" data-state={stage}>
    <h2 id="removal-title">{t.removeTitle(removal.prefix)}</h2>
    {#if stage === 'counting'}
      <p role="status">{t.counting}</p>
    {/if}
    {#if extent && (stage === 'ready' || stage === 'removing')}
      <p data-field="extent">{t.removeCount(extent.keys)}</p>
      <ul class="mono">
        {#each extent.sample as key (key)}<li>{key}</li>{/each}
      </ul>
      {#if extent.keys > extent.sample.length}
        <p class="note">{t.andMore(extent.keys - extent.sample.length)}</p>
      {/if}
    {/if}
    {#if stage === 'ready' && keys > typedAbove}
      <label class="field">
        {t.typeCount(keys)}
        <input bind:value={typed} inputmode="numeric" autocomplete="off" />
      </label>
    {/if}
    {#if stage === 'removing'}
      <progress max={keys} value={removed} aria-label={t.removedSoFar(removed, keys)}></progress>
      <p role="status">{t.removedSoFar(removed, keys)}</p>
    {:else if stage === 'done'}
      <p role="status">{t.removalDone(removed)}</p>
    {:else if stage === 'stopped'}
      <p role="status">{t.removalStopped(removed)}</p>
    {/if}
    {#if removal.problem}
      <p class="problem" role="alert" data-field="problem">
        {i18n.t.failure.explain(removal.problem)}
      </p>
      {#if extent}<p>{t.removedSoFar(removed, keys)}</p>{/if}
    {/if}
    <footer>
      {#if stage === 'removing'}
        <button type="button" class="button" onclick={() => removal.stop()}>{t.stop}</button>
      {:else}
        <button type="button" class="button" onclick={onclose}>
          {isOver ? t.close : t.cancel}
        </button>
      {/if}
      {#if stage === 'ready' && keys > 0}
        <button class="button danger" disabled={!isConfirmed}>{t.removeAll(keys)}</button>
      {/if}
    </footer>
  </form>
</dialog>

<style>
  form {
    display: grid;
    gap: var(--space-3);
    overflow-wrap: anywhere;
  }

  ul {
    padding: var(--space-2) var(--space-3);
    border-radius: var(--radius-s);
    background: var(--inset);
  }

  .note {
    color: var(--ink-soft);
  }

  .problem {
    color: var(--crit);
  }

  progress {
    width: 100%;
    accent-color: var(--ink);
  }

  footer {
    display: flex;
    flex-wrap: wrap;
    justify-content: flex-end;
    gap: var(--space-2);
  }
</style>
