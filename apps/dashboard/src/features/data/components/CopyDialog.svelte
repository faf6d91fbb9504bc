<script lang="ts">
  import { sizeText } from '@quorate/contract';
  import { isQueueKey } from '@quorate/job-admin';
  import { onDestroy } from 'svelte';
  import { visible } from '../../../text/visible.js';
  import Dialog from '../../../ui/Dialog.svelte';
  import { verbatim } from '../../../ui/verbatim.js';
  import { textOf } from '../logic/value-text.js';
  import type { KeyCopy } from '../state/key-copy.svelte.js';
  import { useLiveStore } from '../state/live-store.svelte.js';
  import { startOf } from '../state/previews.js';
  import { useWhyNoSource, useWhyNot } from '../state/why-not.js';
  import QueueWarning from './QueueWarning.svelte';

  interface Props {
    readonly copy: KeyCopy;
    readonly go: (target: { readonly key: string }) => void;
    readonly onclose: () => void;
  }
  const { copy, go, onclose }: Props = $props();

  const store = useLiveStore();
  const whyNot = useWhyNot();
  const whyNoSource = useWhyNoSource();
  const closed = new AbortController();
  onDestroy(() => closed.abort());
  const { verb, from, to, shown, isBusy, isPending } = $derived(copy);
  const problem = $derived(whyNot(to) ?? (store.source ? copy.failure : whyNoSource()));
  const isPossible = $derived(!isBusy && to !== '' && to !== from && whyNot(to) === null);

  async function onsubmit(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    if (!isPossible || !store.source) return;
    const isDone = await copy.run(store.source.address, closed.signal);
    if (!isDone) store.refresh();
    // The dialog may be closed before the response arrives.
    if (!isDone || closed.signal.aborted) return;
    go({ key: to });
    onclose();
  }
</script>

<Dialog title="{verb} {visible(from)}" {onclose}>
  <form class="pane" style:padding="0" {onsubmit}>
    <p class="note">
      Value:
      <bdi class="mono">
        {startOf(textOf(shown.value) ?? '') || sizeText(shown.value.length)}
      </bdi>
    </p>
    <label class="field">
      New name
      <!-- svelte-ignore a11y_autofocus -->
      <input bind:value={copy.to} readonly={isBusy} autofocus {...verbatim} />
    </label>
    {#if visible(to) !== to}
      <p class="warning">This name has invisible characters: {visible(to)}</p>
    {/if}
    <p class="note">
      {#if shown.lease !== undefined}
        The new key keeps lease {shown.lease}.
      {:else if shown.ttlMs !== undefined}
        The new key keeps the remaining TTL.
      {/if}
      An existing key is never overwritten.
    </p>
    <QueueWarning key={to} hasQueue={verb === 'Rename' && isQueueKey(from)} />
    {#if problem}<p class="problem" role="alert">{problem}</p>{/if}
    {#if isPending && !isBusy}
      <p class="warning" role="alert">
        The first attempt may have taken effect. Retry is safe: it applies the change at most once.
      </p>
    {/if}
    <footer class="buttons" style:justify-content="end">
      <button type="button" class="button" onclick={onclose}>
        {isPending ? 'Close' : 'Cancel'}
      </button>
      <!-- A disabled button would lose the focus. -->
      <button class={['button', { primary: isPossible }]} aria-disabled={!isPossible}>
        {isBusy ? 'Working…' : isPending ? 'Retry' : verb}
      </button>
    </footer>
  </form>
</Dialog>
