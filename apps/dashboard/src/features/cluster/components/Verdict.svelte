<script lang="ts">
  import { useEmbedding } from '../../../embedding.js';
  import type { Reason } from '../../../history/cluster/reasons.js';
  import { useActions, useCluster, usePlayhead } from '../../../state/context.js';
  import { headlineText, reasonText, toleranceText } from '../../../text/verdict.js';
  import ActionButton from '../../../ui/ActionButton.svelte';
  import Icon from '../../../ui/Icon.svelte';
  import RecoveryOffer from '../../members/RecoveryOffer.svelte';
  import Suggestion from '../../suggestions/Suggestion.svelte';

  /** What the cluster can do. If something is wrong, also the cause and the actions that help. */
  const actions = useActions();
  const cluster = useCluster();
  const embedding = useEmbedding();
  const playhead = usePlayhead();

  const replay = $derived(actions.find('time:replay'));
  const { health, headline, reasons, tolerance } = $derived(cluster.view.verdict);
  const risk = $derived(
    (headline.kind === 'at-risk' || headline.kind === 'no-leader') && headline.because,
  );
  const ofStore = $derived(
    reasons.filter(({ kind }) => ['full', 'almost-full', 'make-room'].includes(kind)),
  );
  const ofRaft = $derived(reasons.filter((reason) => !ofStore.includes(reason)));
  /** What is said about the store's room has a paragraph of its own. No key can be removed before the quorum is back. */
  const paragraphs = $derived(
    ofStore.length === 0
      ? [ofRaft]
      : health === 'quorum-lost'
        ? [ofRaft, ofStore]
        : [ofStore, ofRaft],
  );

  function remediesFor(paragraph: readonly Reason[]) {
    const explained = risk && paragraph === ofRaft ? [risk, ...paragraph] : paragraph;
    return explained.flatMap(remedyIds).flatMap((id) => actions.find(id) ?? []);
  }

  /** Injected faults need none: the strip above the page offers to heal them. */
  function remedyIds(reason: Reason): string[] {
    switch (reason.kind) {
      case 'away':
        return [`start:${reason.node}`, `resume:${reason.node}`];
      case 'emptied':
        return [`join:${reason.node}`];
      case 'make-room':
        return ['page:data'];
      default:
        return [];
    }
  }
</script>

{#snippet verdict()}
  <section aria-labelledby="verdict" data-testid="verdict" data-health={health} tabindex="-1">
    <div>
      <h1 id="verdict" data-field="headline">{embedding.alarm ?? headlineText(headline)}</h1>
      {#if !embedding.alarm && tolerance !== null && health !== 'quorum-lost'}
        <b data-field="tolerance">Tolerates {toleranceText(tolerance)}.</b>
      {/if}
      <Suggestion />
    </div>
    {#each paragraphs as paragraph, at (at)}
      <div class="reasons">
        {#if !embedding.alarm}
          <p data-field="reasons">{paragraph.map(reasonText).join(' ')}</p>
          {#if replay && paragraph === ofRaft}
            <button
              type="button"
              class={['button', { primary: !playhead.hasReplayed }]}
              onclick={replay.run}
            >
              <Icon name="play" size={12} />{replay.name}
            </button>
          {/if}
          {#each remediesFor(paragraph) as action (action.id)}
            <ActionButton action={{ ...action, label: action.name }} />
          {/each}
          {#if paragraph === ofRaft}<RecoveryOffer />{/if}
        {/if}
      </div>
    {/each}
  </section>
{/snippet}

{#if playhead.replay}
  {#await import('../../replay/ReplayCaption.svelte')}
    {@render verdict()}
  {:then { default: ReplayCaption }}
    <ReplayCaption replay={playhead.replay} />
  {/await}
{:else}
  {@render verdict()}
{/if}

<style>
  div {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    gap: 0 var(--space-3);
  }

  /* The ring must not move when a button appears. */
  .reasons {
    align-items: center;
    gap: var(--space-1) var(--space-2);
    min-height: var(--control);
  }

  h1 {
    font-size: clamp(1.0625rem, 2cqi, 1.5rem);
  }

  :is([data-health='at-risk'], [data-health='unknown']) h1 {
    color: var(--warn);
  }

  :is(
      [data-health='quorum-lost'],
      [data-health='no-quorum-seen'],
      [data-health='no-leader'],
      [data-health='full'],
      [data-health='disconnected']
    )
    h1 {
    color: var(--crit);
  }

  b {
    font-weight: 600;
  }

  p {
    color: var(--ink-soft);
  }
</style>
