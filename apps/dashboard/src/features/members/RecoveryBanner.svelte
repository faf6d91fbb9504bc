<script lang="ts">
  import { tabStorage } from '../../api/storage.js';
  import { stalledRejoins } from '../../history/cluster/verdict.js';
  import { useActions, useCluster, useOverlay } from '../../state/context.js';
  import ActionButton from '../../ui/ActionButton.svelte';
  import { recoveryNews } from './logic/recovery-news.js';
  import { hasEnded } from './logic/repair-plan.js';
  import { useMembership } from './membership.svelte.js';

  /** The progress and the result of a recovery or a manual repair, above every page. */
  const actions = useActions();
  const cluster = useCluster();
  const membership = useMembership();
  const overlay = useOverlay();
  const news = $derived(cluster.recording ? null : recoveryNews(cluster.history, cluster.present));
  const remedies = $derived(
    stalledRejoins(cluster.present).flatMap(
      (id) => actions.find(`start:${id}`) ?? actions.find(`resume:${id}`) ?? [],
    ),
  );
  const closedKey = 'quorate.closed-recovery';
  let closed = $state(tabStorage()?.getItem(closedKey));

  // A later outage must not bring back the steps of this one.
  $effect(() => {
    if (membership.repair && hasEnded(membership.repair, cluster.present)) membership.repair = null;
  });

  function close(key: string): void {
    closed = key;
    tabStorage()?.setItem(closedKey, key);
  }
</script>

{#if membership.repair && !cluster.recording}
  <section aria-label="Repair">
    <p role="status">A manual repair is unfinished.</p>
    <button type="button" class="button" onclick={() => overlay.show('repair')}>
      Show the steps
    </button>
    <button type="button" class="button" onclick={() => (membership.repair = null)}>
      Leave the repair
    </button>
  </section>
{/if}
{#if news && (news.key === undefined || news.key !== closed)}
  {const key = $derived(news.key)}
  <section aria-label="Recovery">
    <p role="status">{news.text}</p>
    {#each remedies as action (action.id)}
      <ActionButton action={{ ...action, label: action.name }} />
    {/each}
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
