<script lang="ts">
  import { explainWhy } from './logic/explain.js';
  import { questionOf } from './question.js';
  import { clock } from '../../text/notation.js';
  import { say } from '../../text/phrases.js';
  import { useCluster, usePlayhead } from '../../state/context.js';
  import WhyAnswer from './components/WhyAnswer.svelte';
  import { whyWords } from './words.js';

  /** Answers a question such as `no-leader` or `behind:n3`, for the time that the page shows. */
  const { subject }: { subject: string } = $props();

  const cluster = useCluster();
  const playhead = usePlayhead();
  const question = $derived(questionOf(subject));
  const answers = $derived(question ? explainWhy(question, cluster.history, cluster.view) : []);
</script>

{#if question}
  <h3>{say(whyWords.questions, question)}</h3>
  <ol data-testid="answers">
    {#each answers as answer, at (at)}
      <WhyAnswer {answer} main={at === 0} {subject} />
    {:else}
      <li>No explanation was found in the history of this page.</li>
    {/each}
  </ol>
  {#if !playhead.isLive}
    <p class="eyebrow">As of {clock(cluster.view.at)}</p>
  {/if}
{:else}
  <p>There is no explanation for “{subject}”.</p>
{/if}

<style>
  h3 {
    margin-bottom: var(--space-3);
    color: var(--ink-soft);
    font-size: var(--text-m);
    font-weight: 500;
  }

  ol {
    display: grid;
    gap: var(--space-4);
  }
</style>
