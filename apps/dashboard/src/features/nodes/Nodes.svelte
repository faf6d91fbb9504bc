<script lang="ts">
  import { useI18n, useRouter } from '../../state/context.js';
  import Comparison from './components/Comparison.svelte';
  import NodePage from './components/NodePage.svelte';

  /** All nodes side by side, or the page of one. */
  const i18n = useI18n();
  const router = useRouter();
</script>

{#if router.item === null}
  <h1>{i18n.t.shell.pages.nodes}</h1>
  <Comparison />
{:else}
  <NodePage id={router.item} />
{/if}

<style>
  h1 {
    margin-bottom: var(--space-3);
  }
</style>
