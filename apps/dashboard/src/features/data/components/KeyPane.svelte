<script lang="ts">
  import { action } from '../../../actions/action.js';
  import { useConfirmation } from '../../../state/context.js';
  import { visible } from '../../../text/visible.js';
  import ActionButton from '../../../ui/ActionButton.svelte';
  import CopyButton from '../../../ui/CopyButton.svelte';
  import { type Found, requestOf } from '../logic/kv-request.js';
  import { formatsOf } from '../logic/value-view.js';
  import { useDrafts } from '../state/drafts.js';
  import { KeyCopy } from '../state/key-copy.svelte.js';
  import { readKey } from '../state/kv-api.js';
  import { LiveRead } from '../state/live-read.svelte.js';
  import { useLiveStore } from '../state/live-store.svelte.js';
  import { useWhyNot } from '../state/why-not.js';
  import CopyCurl from './CopyCurl.svelte';
  import HistorySection from './HistorySection.svelte';
  import KeyFacts from './KeyFacts.svelte';
  import PaneHead from './PaneHead.svelte';
  import QueueWarning from './QueueWarning.svelte';
  import ReadProblem from './ReadProblem.svelte';
  import ValueView from './ValueView.svelte';

  interface Props {
    readonly key: string;
    readonly go: (target: { readonly prefix?: string }) => void;
    readonly startEdit: (key: string, base: Found | null) => void;
    readonly startCopy: (copy: KeyCopy) => void;
  }
  const { key, go, startEdit, startCopy }: Props = $props();

  const confirmation = useConfirmation();
  const { writes } = useDrafts();
  const store = useLiveStore();
  const whyNot = useWhyNot();

  const read = new LiveRead(
    () => store.revisionOf(key),
    (source) => readKey(source, key),
  );
  const { answer, problem } = $derived(read);
  const found = $derived(answer?.value ?? null);
  const formats = $derived(found && formatsOf(found.value));
  const whyNotEdit = $derived(
    whyNot(key) ?? (formats?.text === null ? 'Binary values cannot be edited here.' : null),
  );
  const removalId = $derived(`remove-key:${encodeURIComponent(key)}`);
  const removal = $derived(
    action({
      id: removalId,
      group: 'data',
      label: 'Delete',
      name: `Delete ${visible(key)}`,
      loses: true,
      unavailable: whyNot(key),
      confirm: {
        grade: 'click',
        name: `Confirm delete ${visible(key)}`,
        impact: '',
        whatIf: null,
        word: '',
      },
      run: remove,
    }),
  );

  // The first click was for the value that was shown then, so it does not confirm another.
  const index = $derived(found?.index);
  $effect(() => {
    void index;
    const id = removalId;
    return () => {
      if (confirmation.isArmed(id)) confirmation.withdraw();
    };
  });

  /** Deletes the key only if it still has the value that is shown. */
  function remove(): void {
    const { source } = store;
    if (source && found) void writes.perform(source.address, { verb: 'remove', key }, found);
  }
</script>

<article class="pane" aria-labelledby="key-title" data-testid="key">
  <PaneHead name={key} {go}><CopyButton text={key} name="Copy the key" /></PaneHead>
  {#if problem}<ReadProblem {problem} />{/if}
  {#if answer}
    {const { address, consistency } = $derived(answer.source)}
    {#if found}
      <KeyFacts {key} {found} readAt={answer.at} />
    {:else}
      <p class="note">There is no such key.</p>
    {/if}
    <div class="buttons">
      <button
        type="button"
        class="button primary"
        disabled={whyNotEdit !== null}
        title={whyNotEdit}
        onclick={() => startEdit(key, found)}
      >
        {found ? 'Edit' : 'Create it'}
      </button>
      {#if formats}
        {#if formats.text !== null}
          <CopyButton text={formats.text} name="Copy value" label="Copy value" />
        {/if}
        <CopyCurl
          request={requestOf(address.url, { verb: 'get', key, consistency })}
          label="Copy as curl"
        />
        <ActionButton action={removal} />
        {#each ['Rename', 'Duplicate'] as const as verb (verb)}
          {const reason = $derived(verb === 'Rename' ? whyNot(key) : whyNot())}
          <button
            type="button"
            class="button"
            disabled={reason !== null}
            title={reason}
            onclick={() => found && startCopy(new KeyCopy(verb, key, found, writes))}
          >
            {verb}…
          </button>
        {/each}
      {/if}
    </div>
    <QueueWarning {key} />
    {#if whyNot(key)}<p class="note">{whyNot(key)}</p>{/if}
    {#if confirmation.isArmed(removal.id)}
      <p class="problem" id="{removal.id}-impact">
        Deletes the key on every node. You can undo it. Esc cancels.
      </p>
    {/if}
    <HistorySection selected={key} />
    {#if found && formats}<ValueView value={found.value} {formats} />{/if}
  {:else if !problem}
    <p class="note">Reading…</p>
  {/if}
</article>
