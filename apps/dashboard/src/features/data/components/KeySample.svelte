<script lang="ts">
  import { useI18n } from '../../../state/context.js';

  const { keys, total }: { keys: readonly string[]; total: number } = $props();

  const i18n = useI18n();
</script>

<ul class="mono" hidden={total === 0}>
  {#each keys as key, at (at)}<li>{key}</li>{/each}
  {#if total > keys.length}<li class="note">{i18n.t.data.andMore(total - keys.length)}</li>{/if}
</ul>

<style>
  ul {
    padding: var(--space-2) var(--space-3);
    border-radius: var(--radius-s);
    background: var(--inset);
  }
</style>
