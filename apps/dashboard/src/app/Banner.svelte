<script lang="ts">
  import { say } from '../i18n/phrases.js';
  import { useAccess, useCluster, useI18n } from '../state/context.js';
  import Icon from '../ui/Icon.svelte';

  /** Warns when the page below is old or incomplete. */
  const access = useAccess();
  const cluster = useCluster();
  const i18n = useI18n();
  const words = $derived(i18n.t.shell.banner);
  const view = $derived(cluster.view);
  /** A node with an open connection and unreadable messages has another protocol version. */
  const skewed = $derived(
    view.nodes.filter(({ link, problem }) => link === 'open' && problem !== null),
  );
  const skews = $derived([
    ...(cluster.supervisorSkew ? [say(words.supervisorSkew, cluster.supervisorSkew)] : []),
    ...(skewed.length > 0 ? [words.skew(skewed.map(({ id }) => id))] : []),
  ]);
  /** The warnings about access do not apply to a recording. */
  const nodesWith = (risk: 'isUnprotected' | 'isPeerPortOpen') =>
    cluster.recording === null
      ? view.nodes.filter(({ status }) => status?.[risk] === true).map(({ id }) => id)
      : [];
  const unprotected = $derived(nodesWith('isUnprotected'));
  const openToPeers = $derived(nodesWith('isPeerPortOpen'));
  const age = $derived.by(() => {
    const ages = view.nodes.flatMap(({ ageMs }) => (ageMs === null ? [] : [ageMs]));
    return ages.length === 0 ? null : Math.min(...ages);
  });
</script>

<section aria-label={words.warnings}>
  {#if view.verdict.health === 'disconnected'}
    <div class="crit">
      <p><b>{words.old(age)}</b> {words.again}</p>
      <button type="button" class="button" onclick={cluster.retry}>
        <Icon name="retry" size={15} />{words.retry}
      </button>
    </div>
  {/if}
  {#if access.isRefused}
    <div class="warn">
      <p>{i18n.t.shell.token[access.hasOwnToken ? 'wrong' : 'missing']}</p>
      <button type="button" class="button" onclick={access.ask}>{words.enterToken}</button>
    </div>
  {/if}
  {#if unprotected.length > 0}
    <div class="warn"><p>{words.unprotected(unprotected)}</p></div>
  {/if}
  {#if openToPeers.length > 0}
    <div class="warn"><p>{words.openPeerPort(openToPeers)}</p></div>
  {/if}
  {#if skews.length > 0}
    <div class="warn">
      <p>{skews.join(' ')}</p>
      <button type="button" class="button" onclick={() => location.reload()}>{words.reload}</button>
    </div>
  {/if}
</section>

<style>
  section:not(:has(div)) {
    display: none;
  }

  div {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: space-between;
    gap: var(--space-2) var(--space-4);
    padding: var(--space-2) var(--space-5);
    border-bottom: 1px solid var(--line);
  }

  .crit {
    background: var(--crit-wash);
    color: var(--crit);
  }

  .warn {
    background: var(--warn-wash);
    color: var(--warn);
  }

  b {
    font-weight: 600;
  }
</style>
