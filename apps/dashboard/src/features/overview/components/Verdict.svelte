<script lang="ts">
  import type { Action } from '../../../actions/action.js';
  import ActionButton from '../../../ui/ActionButton.svelte';
  import WhyLink from '../../why/WhyLink.svelte';
  import { questionAbout } from '../../why/question.js';
  import { say } from '../../../i18n/phrases.js';
  import { useActions, useCluster, useI18n } from '../../../state/context.js';

  /** State of the cluster, with reasons and suggested actions. */
  const actions = useActions();
  const cluster = useCluster();
  const i18n = useI18n();
  const words = $derived(i18n.t.verdict);
  const { verdict } = $derived(cluster.view);
  const question = $derived(verdict.health === 'healthy' ? null : questionAbout(verdict.health));
  const remedies = $derived(
    verdict.health === 'healthy' ? [] : actions.all.filter(helps).slice(0, 4),
  );

  /** Available actions that bring a node back or add one. */
  function helps({ id, node, unavailable }: Action): boolean {
    const act = id.split(':')[0] ?? '';
    return (
      node !== null &&
      unavailable === null &&
      ['start', 'resume', 'bootstrap', 'join'].includes(act)
    );
  }
</script>

<section aria-labelledby="verdict" data-testid="verdict" data-health={verdict.health}>
  <h1 id="verdict" data-field="headline">{say(words.headlines, verdict.headline)}</h1>
  <ul data-field="reasons">
    {#each verdict.reasons as reason, at (at)}
      <li>{say(words.reasons, reason)}</li>
    {/each}
  </ul>
  {#if question}<p><WhyLink {question} /></p>{/if}
  {#if remedies.length > 0}
    <div role="group" aria-label={words.remedies}>
      {#each remedies as action (action.id)}
        <ActionButton {action} named />
      {/each}
    </div>
  {/if}
</section>

<style>
  section {
    display: flex;
    flex-direction: column;
    gap: var(--space-3);
    min-width: 0;
  }

  h1 {
    font-size: clamp(1.25rem, 3cqi, 1.75rem);
    font-weight: 620;
    letter-spacing: -0.022em;
    line-height: 1.2;
    text-wrap: balance;
  }

  [data-health='at-risk'] h1 {
    color: var(--warn);
  }

  [data-health='quorum-lost'] h1,
  [data-health='no-leader'] h1,
  [data-health='disconnected'] h1 {
    color: var(--crit);
  }

  ul {
    display: grid;
    gap: var(--space-1);
    max-width: 62ch;
    color: var(--ink-soft);
  }

  div {
    display: flex;
    flex-wrap: wrap;
    gap: var(--space-2);
  }

  /* The main action. */
  div > :global(.button:first-child) {
    border-color: var(--ink);
    background: var(--ink);
    color: var(--surface);
  }
</style>
