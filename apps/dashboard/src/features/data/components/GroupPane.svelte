<script lang="ts">
  import { useI18n } from '../../../state/context.js';
  import { useWhyNot } from '../state/why-not.js';
  import KeyCount from './KeyCount.svelte';
  import PaneHead from './PaneHead.svelte';
  import RemovalDialog from './RemovalDialog.svelte';

  interface Props {
    /** Empty for all keys. */
    readonly prefix: string;
    readonly go: (target: { readonly prefix?: string }) => void;
  }
  const { prefix, go }: Props = $props();

  const whyNot = useWhyNot();
  const i18n = useI18n();
  const t = $derived(i18n.t.data);
  let isRemoving = $state(false);
</script>

<article class="pane" aria-labelledby="key-title" data-testid="group">
  <PaneHead name={prefix} {go} />
  <b data-field="count"><KeyCount {prefix} /></b>
  <p class="note">{whyNot() ?? t.groupHint}</p>
  <p>
    <button
      type="button"
      class="button danger"
      disabled={whyNot() !== null}
      onclick={() => (isRemoving = true)}
    >
      {t.removeGroup}
    </button>
  </p>
</article>

{#if isRemoving}<RemovalDialog {prefix} onclose={() => (isRemoving = false)} />{/if}

<style>
  b {
    font-size: var(--text-xl);
    font-weight: 600;
  }
</style>
