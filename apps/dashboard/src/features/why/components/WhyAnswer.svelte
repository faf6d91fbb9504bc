<script lang="ts">
  import type { Explanation } from '../logic/answer.js';
  import { say } from '../../../text/phrases.js';
  import { useActions } from '../../../state/context.js';
  import ActionList from '../../../ui/ActionList.svelte';
  import Proofs from './Proofs.svelte';
  import WhyLink from '../WhyLink.svelte';
  import { explanationWords } from '../explanation-words.js';

  interface Props {
    answer: Explanation;
    /** Whether it is the main explanation. */
    main: boolean;
    /** The question in the notation of the address. */
    subject: string;
  }
  const { answer, main, subject }: Props = $props();

  const actions = useActions();
  /** Each button names its node, because buttons of several nodes are side by side. */
  const remedies = $derived(
    answer.remedies
      .flatMap((id) => actions.find(id) ?? [])
      .map((action) => ({ ...action, label: action.name })),
  );
</script>

<li class={{ main }} data-cause={answer.cause.kind}>
  <p class="sentence">{say(explanationWords.causes, answer.cause)}</p>
  {#if remedies.length > 0}
    <ActionList actions={remedies} problem={null} name="Suggested actions" />
  {/if}
  {#if answer.next}
    <p>→ <WhyLink question={answer.next} /></p>
  {/if}
  {#if answer.proofs.length > 0}
    <Proofs proofs={answer.proofs} {subject} />
  {/if}
</li>

<style>
  li {
    display: grid;
    gap: var(--space-2);
    padding-left: var(--space-3);
    border-left: 2px solid var(--line);
  }

  .main {
    border-color: var(--ink);
  }

  .main .sentence {
    font-size: var(--text-l);
    font-weight: 550;
    line-height: 1.35;
  }

  .sentence {
    overflow-wrap: anywhere;
    text-wrap: pretty;
  }
</style>
