<script lang="ts">
  import { useActions, useRouter } from '../../../state/context.js';
  import type { KeySelection } from '../state/kv-api.js';
  import ChangeList from './ChangeList.svelte';

  /** A search of the history costs the node CPU time, so it runs only while this is open. */
  const { selected }: { selected: KeySelection } = $props();

  const actions = useActions();
  const router = useRouter();
  const key = $derived(typeof selected === 'string' ? selected : selected.prefix);
  const whyNot = $derived(actions.whyNot('writer', { key, inPast: true }));
  const isOpen = $derived(router.params.history === 'open');
</script>

<details
  data-testid="history"
  bind:open={() => isOpen, (open) => router.set({ history: open ? 'open' : null })}
>
  <summary>{typeof selected === 'string' ? 'History' : 'Recent changes'}</summary>
  {#if isOpen}
    <div class="pane">
      {#if whyNot === null}
        <ChangeList {selected} />
      {:else}
        <p class="note">
          The history shows deleted values, so it needs permission to write here. {whyNot}
        </p>
      {/if}
    </div>
  {/if}
</details>
