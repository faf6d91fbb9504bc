<script lang="ts">
  import type { Problem } from '../../../api/failure.js';
  import { useI18n, useRouter } from '../../../state/context.js';
  import { useLiveStore } from '../state/live-store.svelte.js';

  /** Why a read failed, with an offer to read the node's local copy. */
  const { problem, again }: { problem: Problem; again?: () => void } = $props();

  const router = useRouter();
  const store = useLiveStore();
  const i18n = useI18n();
  const t = $derived(i18n.t.data);
</script>

<p class="warning" role="alert" data-field="problem">{i18n.t.failure.explain(problem)}</p>
<div class="buttons">
  <button type="button" class="button" onclick={again ?? store.refresh}>{t.tryAgain}</button>
  {#if store.source && store.source.consistency !== 'local'}
    <button type="button" class="button" onclick={() => router.set({ level: 'local' })}>
      {t.readLocally(store.source.address.id)}
    </button>
  {/if}
</div>
