<script lang="ts">
  import { href } from '../../state/route.js';
  import { type Question, questionText } from './question.js';
  import { say } from '../../text/phrases.js';
  import { useRouter } from '../../state/context.js';
  import { whyWords } from './words.js';

  interface Props {
    question: Question;
    /** Whether there is room for a short word only. */
    short?: boolean;
  }
  const { question, short = false }: Props = $props();

  const router = useRouter();
  const sentence = $derived(say(whyWords.questions, question));
</script>

<a
  href={href(router.page, router.item, { ...router.params, why: questionText(question) })}
  aria-label={sentence}
>
  {short ? 'Why?' : sentence}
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
