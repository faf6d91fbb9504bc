<script lang="ts">
  import type { Problem } from '../../../api/failure.js';
  import { useRouter } from '../../../state/context.js';
  import { useLiveStore } from '../state/live-store.svelte.js';
  import { failureText } from '../../../text/failure.js';

  /** Why a read failed, with an offer to read the node's local copy. */
  const { problem, again }: { problem: Problem; again?: () => void } = $props();

  const router = useRouter();
  const store = useLiveStore();
</script>

<p class="warning" role="alert" data-field="problem">{failureText(problem)}</p>
<div class="buttons">
  <button type="button" class="button" onclick={again ?? store.refresh}>Try again</button>
  {#if store.source && store.source.consistency !== 'local'}
    <button type="button" class="button" onclick={() => router.set({ level: 'local' })}>
      Read the local copy of {store.source.address.id}
    </button>
  {/if}
</div>
