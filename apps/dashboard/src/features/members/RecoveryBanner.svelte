<script lang="ts">
  import { tabStorage } from '../../api/storage.js';
  import { useCluster } from '../../state/context.js';
  import { recoveryNews } from './logic/recovery-news.js';

  /** The progress and the result of a recovery, above every page. */
  const cluster = useCluster();
  const news = $derived(cluster.recording ? null : recoveryNews(cluster.history, cluster.present));
  const closedKey = 'quorate.closed-recovery';
  let closed = $state(tabStorage()?.getItem(closedKey));

  function close(key: string): void {
    closed = key;
    tabStorage()?.setItem(closedKey, key);
  }
</script>

{#if news && (news.key === undefined || news.key !== closed)}
  {const key = $derived(news.key)}
  <section aria-label="Recovery">
    <p role="status">{news.text}</p>
    {#if key !== undefined}
      <button type="button" class="button" onclick={() => close(key)}>Close</button>
    {/if}
  </section>
{/if}

<style>
  section {
    display: flex;
    align-items: center;
    gap: var(--space-3);
    padding: var(--space-1) clamp(var(--space-3), 3vw, var(--space-5));
    background: var(--warn-wash);
  }

  p {
    flex: 1;
    overflow-wrap: anywhere;
  }
</style>
