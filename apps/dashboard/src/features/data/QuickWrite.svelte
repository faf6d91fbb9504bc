<script lang="ts">
  import { Consistency } from '@quorate/contract';
  import { elementIds } from '../../actions/element-ids.js';
  import { problemOf } from '../../api/failure.js';
  import { useActions, useCluster, useI18n } from '../../state/context.js';
  import { chooseNode } from './logic/choose-node.js';
  import type { Found } from './logic/kv-request.js';
  import { textOf } from './logic/value-text.js';
  import { useDrafts } from './state/drafts.js';
  import { KeyWrite } from './state/key-write.svelte.js';
  import { readKey } from './state/kv-api.js';
  import SourceFields from './components/SourceFields.svelte';
  import WriteItem from './components/WriteItem.svelte';

  /** Writes or reads one key at a chosen node, and shows the latest result. */
  const actions = useActions();
  const cluster = useCluster();
  const { writes } = useDrafts();
  const i18n = useI18n();
  const t = $derived(i18n.t.write);

  let key = $state('');
  let value = $state('');
  let chosen = $state<string | null>(null);
  let consistency = $state<Consistency>('linearizable');
  /** Shown instead of the latest write. */
  let reading = $state.raw<Promise<Found | null> | null>(null);
  let latest = $state.raw<KeyWrite | null>(null);

  const node = $derived(chooseNode(cluster.present, chosen)?.id);
  const address = $derived(node === undefined ? null : cluster.addressOf(node));
  const whyNot = $derived(
    actions.whyNot('writer', { key }) ??
      (cluster.present.verdict.health === 'quorum-lost' ? t.noQuorum : null),
  );
  const canRead = $derived(address !== null && key !== '');

  /** Enter in the Key field submits the form, so this must change nothing. */
  function read(event: SubmitEvent): void {
    event.preventDefault();
    if (address) show(key, readKey({ address, consistency }, key));
  }

  function show(name: string, answer: Promise<Found | null>): void {
    latest = null;
    const shown: Promise<Found | null> = answer.then((found) => {
      if (reading === shown) writes.show(name, found);
      return found;
    });
    reading = shown;
  }

  function write(): void {
    if (address === null || key === '' || whyNot !== null) return;
    reading = null;
    latest = new KeyWrite(key, writes.shown(key), writes);
    latest.draft = value;
    void latest.save(address);
  }

  /** The comparison and its words are no part of the first page. */
  async function loadConflictView() {
    await i18n.loadPageWords();
    return (await import('./components/ConflictView.svelte')).default;
  }

  function writeOnEnter(event: KeyboardEvent): void {
    if (event.key !== 'Enter' || event.shiftKey || event.isComposing) return;
    event.preventDefault();
    write();
  }
</script>

<form
  aria-label={t.form}
  onsubmit={read}
  oninput={() => (latest = null)}
  autocomplete="off"
  autocapitalize="off"
  spellcheck="false"
>
  <div class="row">
    <label class="field">
      <input id={elementIds.key} aria-label={t.key} placeholder={t.key} bind:value={key} />
    </label>
    <label class="field">
      <textarea
        aria-label={t.value}
        placeholder={t.value}
        rows="1"
        bind:value
        onkeydown={writeOnEnter}></textarea>
    </label>
    <button
      type="button"
      class="button primary"
      disabled={!canRead || whyNot !== null}
      title={whyNot}
      onclick={write}
    >
      {t.write}
    </button>
    <SourceFields
      isCompact
      label={t.node}
      {node}
      {consistency}
      onnode={(id: string) => (chosen = id)}
      onconsistency={(level: Consistency) => (consistency = level)}
    />
    <button class="button" disabled={!canRead}>{t.read}</button>
  </div>
  <div class="result" aria-live="polite">
    {#if whyNot !== null && key !== ''}<p data-field="note">{whyNot}</p>{/if}
    {#if reading}
      {#await reading}
        <p>{t.pending}</p>
      {:then found}
        {#if found}<p class="mono value" data-field="value">
            {textOf(found.value) ?? t.noText(found.value.length)}
          </p>{/if}
        <p>{found ? t.writtenBy(found.index) : t.noSuchKey}</p>
      {:catch error}
        <p data-field="problem">{i18n.t.failure.explain(problemOf(error, 'read'))}</p>
      {/await}
    {:else if latest?.conflict}
      {@const { theirs } = latest.conflict}
      {#await loadConflictView() then ConflictView}
        <ConflictView
          write={latest}
          {theirs}
          isBusy={whyNot !== null}
          overwrite={(isForced: boolean) => address && latest?.save(address, isForced)}
          takeTheirs={() => show(key, Promise.resolve(theirs))}
        />
      {:catch}
        <p data-field="problem">{t.conflict}</p>
      {/await}
    {:else if writes.all[0]}
      <WriteItem isCompact write={writes.all[0]} {address} />
    {/if}
  </div>
</form>

<style>
  .row {
    display: grid;
    grid-template-columns: minmax(0, 1fr) minmax(0, 1fr) auto;
    gap: var(--space-2);
  }

  textarea {
    resize: none;
  }

  .result:has(:global(p)) {
    margin-top: var(--space-2);
    color: var(--ink-soft);
  }

  .value {
    overflow: hidden;
    color: var(--ink);
    text-overflow: ellipsis;
    white-space: nowrap;
  }
</style>
