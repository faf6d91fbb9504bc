<script lang="ts">
  import { useEmbedding } from '../embedding.js';
  import { href } from '../state/route.js';
  import { questionAbout, questionText } from '../features/why/question.js';
  import { say } from '../i18n/phrases.js';
  import { useCluster, useI18n, useRouter } from '../state/context.js';
  import HealthMark from './HealthMark.svelte';

  /** The verdict in words, with a link to the reasons if there are any. */
  const cluster = useCluster();
  const embedding = useEmbedding();
  const i18n = useI18n();
  const router = useRouter();

  const { health, headline } = $derived(cluster.view.verdict);
  const sentence = $derived(say(i18n.t.verdict.headlines, headline).replace(/\.$/, ''));
  const question = $derived(questionAbout(health));
</script>

{#if embedding.alarm}
  <p><HealthMark health="damaged" headline={embedding.alarm} /></p>
{:else if question}
  <a
    href={href(router.page, router.item, { ...router.params, why: questionText(question) })}
    aria-label={i18n.t.shell.bar.why(sentence)}
  >
    <HealthMark {health} headline={sentence} />
  </a>
{:else}
  <p><HealthMark {health} headline={sentence} /></p>
{/if}

<style>
  a,
  p {
    flex: 0 1 auto;
    display: flex;
    min-width: 0;
    color: inherit;
    text-decoration: none;
  }

  a {
    border-radius: 999px;
  }

  a:hover {
    filter: brightness(0.93);
  }
</style>
