<script lang="ts">
  import { diskWarnings, type NodeStatus } from '@quorate/contract';
  import { duration } from '../text/notation.js';
  import { list, verb } from '../text/phrases.js';
  import { useAccess, useCluster } from '../state/context.js';
  import Icon from '../ui/Icon.svelte';

  /** Warns when the page below is old or incomplete. */
  const access = useAccess();
  const cluster = useCluster();
  /** A banner describes the present, also while the page shows the past. */
  const view = $derived(cluster.present);
  /** A node with an open connection and unreadable messages has another protocol version. */
  const skewed = $derived(
    view.nodes.filter(({ link, problem }) => link === 'open' && problem !== null),
  );
  const skews = $derived.by(() => {
    const skew = cluster.supervisorSkew;
    const unreadable = skewed.map(({ id }) => id);
    if (skew?.kind === 'unreadable') unreadable.unshift('The dashboard server');
    const sentences =
      skew?.kind === 'version'
        ? [
            `The dashboard server has version ${skew.supervisor}, this page ${skew.page}. Some features may be missing.`,
          ]
        : [];
    if (unreadable.length === 0) return sentences;
    const use = verb(unreadable, 'uses', 'use');
    return [
      ...sentences,
      `${list(unreadable)} ${use} a protocol version that this page cannot read.`,
    ];
  });
  const age = $derived.by(() => {
    const ages = view.nodes.flatMap(({ ageMs }) => (ageMs === null ? [] : [ageMs]));
    return ages.length === 0 ? null : Math.min(...ages);
  });
</script>

<!-- Names all nodes that have such warnings, and quotes the first. -->
{#snippet check(subject: string, warningsOf: (status: NodeStatus) => string[])}
  {const warned = $derived(
    view.nodes.flatMap(({ status }) => (status && warningsOf(status).length > 0 ? status : [])),
  )}
  {#if warned[0]}
    <div class="warn">
      <p>
        <b>Check the {subject} of {list(warned.map(({ id }) => id))}.</b>
        {warningsOf(warned[0])[0]}
      </p>
    </div>
  {/if}
{/snippet}

<section aria-label="Warnings">
  {#if view.verdict.health === 'disconnected'}
    <div class="crit">
      <p>
        <b>
          {age === null
            ? 'No contact yet.'
            : `The page shows the last known state, from ${duration(age)} ago.`}
        </b>
        Retrying once a second.
      </p>
      <button type="button" class="button" onclick={cluster.retry}>
        <Icon name="retry" size={15} />Retry now
      </button>
    </div>
  {/if}
  {#if access.isRefused}
    <div class="warn">
      <p>
        {access.hasOwnToken
          ? 'The nodes do not know this token. It may have been rotated.'
          : 'The nodes of this cluster need a token.'}
      </p>
      <button type="button" class="button" onclick={access.ask}>Enter a token</button>
    </div>
  {/if}
  {@render check('certificates', ({ id, certificateWarnings = [] }) =>
    certificateWarnings.map((text) => `${id}: ${text}`),
  )}
  {@render check('disk space', diskWarnings)}
  {#if skews.length > 0}
    <div class="warn">
      <p>{skews.join(' ')}</p>
      <button type="button" class="button" onclick={() => location.reload()}>
        Reload the page
      </button>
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
    overflow-wrap: anywhere;
  }

  b {
    font-weight: 600;
  }
</style>
