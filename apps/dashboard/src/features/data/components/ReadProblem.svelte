<script lang="ts">
  import type { Problem } from '../../../api/failure.js';
  import type { DataDesk } from '../state/data-desk.svelte.js';
  import { useI18n, useRouter } from '../../../state/context.js';

  interface Props {
    readonly data: DataDesk;
    readonly problem: Problem;
    readonly again: () => void;
  }
  /** Why a read failed, with an offer to read the node's local copy. */
  const { data, problem, again }: Props = $props();

  const i18n = useI18n();
  const router = useRouter();
  const t = $derived(i18n.t.data);
  const source = $derived(data.source);
</script>

<div role="alert">
  <p data-field="problem">{i18n.t.failure.explain(problem)}</p>
  <button type="button" class="button" onclick={again}>{t.tryAgain}</button>
  {#if source && source.consistency !== 'local'}
    <button type="button" class="button primary" onclick={() => router.set({ level: 'local' })}>
      {t.readLocally(source.address.id)}
    </button>
  {/if}
</div>

<style>
  div {
    display: flex;
    flex-wrap: wrap;
    gap: var(--space-2);
  }

  p {
    flex: 1 0 100%;
    color: var(--crit);
  }
</style>
