<script lang="ts">
  import type { Entry } from '@quorate/client';
  import { failureText } from '../../../text/failure.js';
  import type { Found } from '../logic/kv-request.js';
  import { formatsOf } from '../logic/value-view.js';
  import { useDrafts } from '../state/drafts.js';
  import { KeyRestore } from '../state/key-restore.js';
  import { readKey } from '../state/kv-api.js';
  import { LiveRead } from '../state/live-read.svelte.js';
  import { useLiveStore } from '../state/live-store.svelte.js';
  import { useWhyNot } from '../state/why-not.js';
  import ConflictView from './ConflictView.svelte';
  import Difference from './Difference.svelte';
  import ReadProblem from './ReadProblem.svelte';
  import ValueView from './ValueView.svelte';

  /** A value from the history: how it differs from the current one, and its Restore. */
  const { former, onclose }: { former: Entry; onclose: () => void } = $props();

  const { writes } = useDrafts();
  const store = useLiveStore();
  const whyNot = useWhyNot();
  const { key } = $derived(former);
  const value = $derived(former.bytes());
  // It does not follow the key, so Restore asks about each write that the user has not seen.
  const current = new LiveRead(
    () => 0,
    (source) => readKey(source, key),
  );
  let write = $state.raw<KeyRestore | null>(null);
  const replaced = $derived(write?.conflict ? write.conflict.theirs : current.answer?.value);
  const isBusy = $derived(write?.isSaving === true || whyNot(key) !== null);
  const problem = $derived(write?.problem ? failureText(write.problem) : whyNot(key));

  function restore(base: Found | null): void {
    write = new KeyRestore(key, base, writes, value);
    void save(false);
  }

  async function save(isForced: boolean): Promise<void> {
    if (!store.source || !(await write?.save(store.source.address, isForced))) return;
    onclose();
    // The result and its Undo are below the list, which can be long.
    document.getElementById('writes-title')?.focus();
  }
</script>

{#snippet whole()}<ValueView {value} formats={formatsOf(value)} />{/snippet}

{#if problem}<p class="problem" role="alert">{problem}</p>{/if}
{#if replaced?.ttlMs !== undefined}
  <p class="warning">The current value expires. The restored one will have no TTL or lease.</p>
{/if}
{#if write?.conflict}
  <ConflictView
    {write}
    theirs={write.conflict.theirs}
    {isBusy}
    overwrite={save}
    takeTheirs={onclose}
  />
{:else if current.problem}
  <ReadProblem problem={current.problem} again={current.readNow} />
{:else if current.answer}
  {const found = $derived(current.answer.value)}
  <div {@attach (element) => element.closest('li')?.scrollIntoView({ block: 'nearest' })}>
    <button type="button" class="button primary" disabled={isBusy} onclick={() => restore(found)}>
      {write?.isSaving ? 'Restoring…' : 'Restore'}
    </button>
  </div>
  {#if found}
    <Difference values={[found.value, value]} name="earlier" instead={whole} />
  {:else}
    {@render whole()}
  {/if}
{:else}
  <p class="note">Reading…</p>
{/if}
