<script lang="ts">
  import { explainWhy } from './logic/explain.js';
  import { questionOf } from './question.js';
  import { clock } from '../../i18n/notation.js';
  import { say } from '../../i18n/phrases.js';
  import { useCluster, useI18n, usePlayhead } from '../../state/context.js';
  import WhyAnswer from './components/WhyAnswer.svelte';

  /** Answers a question such as `no-leader` or `behind:n3`, for the time that the page shows. */
  const { subject }: { subject: string } = $props();

  const cluster = useCluster();
  const i18n = useI18n();
  const playhead = usePlayhead();
  const words = $derived(i18n.t.explanations);
  const question = $derived(questionOf(subject));
  const answers = $derived(question ? explainWhy(question, cluster.history, cluster.view) : []);
</script>

{#if question}
  <h3>{say(i18n.t.why.questions, question)}</h3>
  <ol data-testid="answers">
    {#each answers as answer, at (at)}
      <WhyAnswer {answer} main={at === 0} {subject} />
    {:else}
      <li>{words.unknown}</li>
    {/each}
  </ol>
  {#if !playhead.isLive}
    <p class="eyebrow">{words.seen(clock(cluster.view.at))}</p>
  {/if}
{:else}
  <p>{words.noExplanation(subject)}</p>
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
