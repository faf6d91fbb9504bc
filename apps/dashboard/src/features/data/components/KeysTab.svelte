<script lang="ts">
  import { untrack } from 'svelte';
  import { useRouter } from '../../../state/context.js';
  import type { Found } from '../logic/kv-request.js';
  import { groupId, keyId } from '../logic/tree-rows.js';
  import { useDrafts } from '../state/drafts.js';
  import type { KeyCopy } from '../state/key-copy.svelte.js';
  import { KeyEdit } from '../state/key-edit.svelte.js';
  import { useLiveStore } from '../state/live-store.svelte.js';
  import GroupPane from './GroupPane.svelte';
  import KeyEditor from './KeyEditor.svelte';
  import KeyPane from './KeyPane.svelte';
  import KeysPanel from './KeysPanel.svelte';
  import WriteItem from './WriteItem.svelte';

  interface Props {
    /** The group that is shown beside the tree, unless a key is. */
    readonly prefix: string;
    readonly go: (target: { readonly key?: string; readonly prefix?: string }) => void;
    readonly startCopy: (copy: KeyCopy) => void;
  }
  const { prefix, go, startCopy }: Props = $props();

  const drafts = useDrafts();
  const router = useRouter();
  const store = useLiveStore();

  const key = $derived(router.params.key ?? null);
  /** The open editor. A key with an unsaved draft opens with it. */
  let edit = $derived.by(() => {
    // A click on a folder closes the editor too.
    const [shown] = [key, prefix];
    return untrack(() => drafts.of(shown));
  });

  /** Continues the unsaved draft of this key, if it has one. @param base null for a new key */
  function startEdit(name: string, base: Found | null): void {
    const unsaved = drafts.unsaved.find((one) => one.key === name && one.isNew === (base === null));
    edit = unsaved ?? drafts.keep(new KeyEdit(name, base, drafts.writes));
  }

  /** The tree does not list an unsaved new key, so this is the way back to it. */
  function newKey(): void {
    const unsaved = drafts.unsaved.findLast(({ isNew }) => isNew);
    startEdit(unsaved?.key ?? prefix, null);
  }

  function endEdit(ended: KeyEdit, isSaved: boolean): void {
    drafts.discard(ended);
    // The user may have opened another key while this one was saved.
    if (ended !== edit) return;
    edit = null;
    if (isSaved && ended.key !== key) go({ key: ended.key });
  }
</script>

<div class={['split', { detail: key !== null || edit !== null }]}>
  <div class="keys card tall">
    <KeysPanel {key} {prefix} {go} {newKey} />
  </div>
  <div class="shown card tall">
    {#key edit ?? (key === null ? groupId(prefix) : keyId(key))}
      {#if edit}
        <KeyEditor {edit} onend={endEdit} />
      {:else if key !== null}
        <KeyPane {key} {go} {startEdit} {startCopy} />
      {:else}
        <GroupPane {prefix} {go} />
      {/if}
    {/key}
    {#if drafts.writes.all.length > 0}
      <section class="pane" aria-labelledby="writes-title" aria-live="polite">
        <h3 id="writes-title" class="eyebrow" tabindex="-1">Your writes</h3>
        {#each drafts.writes.all as write (write)}
          <WriteItem {write} address={store.source?.address ?? null} />
        {/each}
      </section>
    {/if}
  </div>
</div>

<style>
  .split {
    --first: 2fr;
  }

  section {
    margin-top: auto;
    border-top: 1px solid var(--line);
  }

  @media (width < 60rem) {
    .split .shown {
      height: auto;
      /* The page scrolls instead, and a sticky part must follow it. */
      overflow: clip;
    }

    /* On a narrow screen, show either the tree or the selected key. */
    .detail .keys {
      display: none;
    }
  }
</style>
