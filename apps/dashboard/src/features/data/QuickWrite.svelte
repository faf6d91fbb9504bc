<script lang="ts">
  import { Consistency } from '@quorate/contract';
  import { elementIds } from '../../actions/element-ids.js';
  import { problemOf } from '../../api/failure.js';
  import { useActions, useCluster } from '../../state/context.js';
  import { chooseNode } from './logic/choose-node.js';
  import type { Found } from './logic/kv-request.js';
  import { textOf } from './logic/value-text.js';
  import { useDrafts } from './state/drafts.js';
  import { KeyWrite } from './state/key-write.svelte.js';
  import { readKey } from './state/kv-api.js';
  import SourceFields from './components/SourceFields.svelte';
  import WriteItem from './components/WriteItem.svelte';
  import { count } from '../../text/phrases.js';
  import { integer } from '../../text/notation.js';
  import { failureText } from '../../text/failure.js';

  /** Writes or reads one key at a chosen node, and shows the latest result. */
  const actions = useActions();
  const cluster = useCluster();
  const { writes } = useDrafts();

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
      (cluster.present.verdict.health === 'quorum-lost'
        ? 'The quorum is lost: nothing can be written. Local reads still work.'
        : null),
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

  /** The first page loads the comparison only when it is needed. */
  async function loadConflictView() {
    return (await import('./components/ConflictView.svelte')).default;
  }

  function writeOnEnter(event: KeyboardEvent): void {
    if (event.key !== 'Enter' || event.shiftKey || event.isComposing) return;
    event.preventDefault();
    write();
  }
</script>

<form
  aria-label="Write a key"
  onsubmit={read}
  oninput={() => (latest = null)}
  autocomplete="off"
  autocapitalize="off"
  spellcheck="false"
>
  <div class="row">
    <label class="field">
      <input id={elementIds.key} aria-label="Key" placeholder="Key" bind:value={key} />
    </label>
    <label class="field">
      <textarea aria-label="Value" placeholder="Value" rows="1" bind:value onkeydown={writeOnEnter}
      ></textarea>
    </label>
    <button
      type="button"
      class="button primary"
      disabled={!canRead || whyNot !== null}
      title={whyNot}
      onclick={write}
    >
      Write
    </button>
    <SourceFields
      label="Send to"
      {node}
      {consistency}
      onnode={(id: string) => (chosen = id)}
      onconsistency={(level: Consistency) => (consistency = level)}
    />
    <button class="button" disabled={!canRead}>Read</button>
  </div>
  <div class="result" aria-live="polite">
    {#if whyNot !== null && key !== ''}<p data-field="note">{whyNot}</p>{/if}
    {#if reading}
      {#await reading}
        <p>Sent, no answer yet…</p>
      {:then found}
        {#if found}<p class="mono value" data-field="value">
            {textOf(found.value) ?? `${count(found.value.length, 'byte')}, not text`}
          </p>{/if}
        <p>{found ? `Written by entry ${integer(found.index)}.` : 'There is no such key.'}</p>
      {:catch error}
        <p data-field="problem">{failureText(problemOf(error, 'read'))}</p>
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
        <p data-field="problem">The key changed in the meantime. Nothing was written.</p>
      {/await}
    {:else if writes.all[0]}
      <WriteItem write={writes.all[0]} {address} />
    {/if}
  </div>
</form>

<style>
  .row {
    display: grid;
    grid-template-columns: minmax(0, 1fr) minmax(0, 1fr) auto;
    align-items: end;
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
