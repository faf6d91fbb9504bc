<script lang="ts">
  import type { DataDesk } from '../state/data-desk.svelte.js';
  import type { KeyEdit } from '../state/key-edit.svelte.js';
  import { useActions, useCluster, useI18n } from '../../../state/context.js';
  import ConflictView from './ConflictView.svelte';
  import { writeHindrance } from './write-hindrance.js';

  interface Props {
    readonly data: DataDesk;
    readonly edit: KeyEdit;
    /** The key is written. */
    readonly written: (key: string) => void;
  }
  const { data, edit, written }: Props = $props();

  const actions = useActions();
  const cluster = useCluster();
  const i18n = useI18n();
  const t = $derived(i18n.t.data);
  /** The change that was reported after the key was read. It does not touch the draft. */
  const change = $derived(edit.isNew ? null : (data.open?.change ?? null));
  const hindrance = $derived(writeHindrance(actions, cluster.present, i18n.t));
  const problem = $derived(edit.problem ? i18n.t.failure.explain(edit.problem) : hindrance);
  const jsonProblem = $derived(edit.jsonProblem);
  let newValue = $state<HTMLTextAreaElement>();
  const possible = $derived(
    edit.key !== '' && !edit.isSaving && hindrance === null && data.source !== null,
  );

  async function save(way: 'save' | 'overwrite'): Promise<void> {
    if (!possible || !data.source) return;
    const saved = edit;
    // The user may have gone on to another draft meanwhile.
    if ((await saved[way](data.source)) && data.edit === saved) written(saved.key);
  }

  function submit(event: SubmitEvent): void {
    event.preventDefault();
    void save('save');
  }

  /** Enter after the name would save the key before it has a value. */
  function continueWithValue(event: KeyboardEvent): void {
    if (event.key !== 'Enter' || event.isComposing) return;
    event.preventDefault();
    newValue?.focus();
  }

  function focus(element: HTMLElement): void {
    element.focus();
  }
</script>

<form aria-labelledby="edit-title" onsubmit={submit} data-testid="editor">
  <h2 id="edit-title" class="mono">{edit.isNew ? t.making : t.editing(edit.key)}</h2>
  {#if edit.isNew}
    <label class="field">
      {t.keyName}
      <input
        {@attach focus}
        bind:value={edit.key}
        onkeydown={continueWithValue}
        autocomplete="off"
        autocapitalize="off"
        spellcheck="false"
      />
    </label>
  {/if}
  {#if edit.conflict}
    <ConflictView
      conflict={edit.conflict}
      isBusy={!possible}
      overwrite={() => void save('overwrite')}
      takeTheirs={() => data.endEdit()}
      editAgain={() => edit.editAgain()}
    />
  {:else}
    <label class="field value">
      {t.value}
      {#if edit.isNew}
        <textarea bind:this={newValue} bind:value={edit.draft} rows="8" spellcheck="false"
        ></textarea>
      {:else}
        <textarea {@attach focus} bind:value={edit.draft} rows="8" spellcheck="false"></textarea>
      {/if}
    </label>
    {#if jsonProblem !== null}
      <p class="changed" role="status">{t.brokenJson(jsonProblem)}</p>
    {/if}
    {#if change}
      <p class="changed" role="status" data-field="changed-meanwhile">
        {change.bytes === null
          ? t.removedMeanwhile(change.index)
          : t.changedMeanwhile(change.index)}
      </p>
    {/if}
    <label class="guard">
      <input type="checkbox" bind:checked={edit.isGuarded} />
      {edit.isNew ? t.guardedNew : t.guarded}
      {#if !edit.isGuarded}<span>{t.unguarded}</span>{/if}
    </label>
    {#if problem}
      <p class="problem" role="alert" data-field="problem">{problem}</p>
    {/if}
    <div class="buttons">
      <button class="button primary" disabled={!possible}>
        {edit.isSaving ? t.saving : jsonProblem === null ? t.save : t.saveAnyway}
      </button>
      <button type="button" class="button" onclick={() => data.endEdit()}>{t.cancel}</button>
    </div>
  {/if}
</form>

<style>
  form {
    display: grid;
    align-content: start;
    gap: var(--space-3);
    padding: var(--space-4);
  }

  h2 {
    overflow-wrap: anywhere;
  }

  textarea {
    min-height: 8rem;
    max-height: 60dvh;
    resize: vertical;
    field-sizing: content;
  }

  .guard {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--space-2);
    min-height: 1.5rem;
  }

  .guard input {
    width: 1rem;
    height: 1rem;
    accent-color: var(--ink);
  }

  .guard span,
  .changed {
    color: var(--warn);
  }

  .problem {
    color: var(--crit);
  }

  .buttons {
    display: flex;
    gap: var(--space-2);
  }
</style>
