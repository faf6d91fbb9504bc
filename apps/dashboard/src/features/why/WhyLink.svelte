<script lang="ts">
  import { href } from '../../state/route.js';
  import { type Question, questionText } from './question.js';
  import { say } from '../../i18n/phrases.js';
  import { useI18n, useRouter } from '../../state/context.js';

  interface Props {
    question: Question;
    /** Whether there is room for a short word only. */
    short?: boolean;
  }
  const { question, short = false }: Props = $props();

  const i18n = useI18n();
  const router = useRouter();
  const sentence = $derived(say(i18n.t.why.questions, question));
</script>

<a
  href={href(router.page, router.item, { ...router.params, why: questionText(question) })}
  aria-label={sentence}
>
  {short ? i18n.t.why.ask : sentence}
</a>

<style>
  a {
    display: inline-block;
    min-width: 1.5rem;
    line-height: 1.5rem;
    color: inherit;
    text-decoration-color: var(--control-line);
    text-underline-offset: 0.2em;
  }
</style>
