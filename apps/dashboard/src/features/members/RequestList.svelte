<script lang="ts">
  import { useCluster } from '../../state/context.js';
  import Icon from '../../ui/Icon.svelte';
  import { progressOf } from './logic/request.js';
  import { useMembership } from './membership.svelte.js';
  import { memberWords } from './words.js';

  /** The changes from this page, with their present progress, also while the page shows the past. */
  const cluster = useCluster();
  const membership = useMembership();
</script>

{#if membership.requests.length > 0}
  <section class="card" aria-labelledby="requests-title">
    <h2 id="requests-title">Your changes</h2>
    <ul>
      {#each membership.requests as sent (sent.key)}
        {@const progress = progressOf(sent, cluster.present)}
        <li>
          <p>
            {memberWords.requests.of(sent.request)}:
            <span class={progress.at} role="status">{memberWords.requests.progress(progress)}</span>
          </p>
          {#if sent.answered}
            <button
              type="button"
              class="button icon"
              aria-label="Remove from the list: {memberWords.requests.of(sent.request)}"
              onclick={() => membership.dismiss(sent.key)}
            >
              <Icon name="close" size={14} />
            </button>
          {/if}
        </li>
      {/each}
    </ul>
  </section>
{/if}

<style>
  section {
    padding: var(--space-3) var(--space-4);
  }

  li {
    display: flex;
    align-items: center;
    justify-content: space-between;
    min-height: var(--control);
  }

  span {
    color: var(--ink-soft);
  }

  .failed {
    color: var(--crit);
  }
</style>
