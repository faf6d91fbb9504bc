<script lang="ts">
  import { useEmbedding } from '../../../embedding.js';
  import { say } from '../../../text/phrases.js';
  import { useCluster } from '../../../state/context.js';
  import { questionAbout } from '../../why/question.js';
  import WhyLink from '../../why/WhyLink.svelte';
  import { verdictWords } from '../../../text/verdict.js';

  const cluster = useCluster();
  const embedding = useEmbedding();

  const { health, headline, reasons, tolerance } = $derived(cluster.view.verdict);
  const question = $derived(questionAbout(health));
  const sentences = $derived(reasons.map((reason) => say(verdictWords.reasons, reason)).join(' '));
</script>

<section aria-labelledby="verdict" data-testid="verdict" data-health={health}>
  <div>
    <h1 id="verdict" data-field="headline">
      {embedding.alarm ?? say(verdictWords.headlines, headline)}
    </h1>
    {#if !embedding.alarm}
      {#if tolerance !== null && health !== 'quorum-lost'}<b data-field="tolerance">
          Tolerates
          {verdictWords.voters(tolerance)}.
        </b>{/if}
      {#if question}<WhyLink {question} />{/if}
    {/if}
  </div>
  <p data-field="reasons">{embedding.alarm ? '' : sentences}</p>
</section>

<style>
  div {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    gap: 0 var(--space-3);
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
    min-height: 1lh;
    color: var(--ink-soft);
  }
</style>
