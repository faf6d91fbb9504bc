<script lang="ts">
  import { href } from '../../../state/route.js';
  import type { Proof } from '../logic/answer.js';
  import { clock } from '../../../i18n/notation.js';
  import { say } from '../../../i18n/phrases.js';
  import { useI18n } from '../../../state/context.js';

  interface Props {
    proofs: readonly Proof[];
    /** The question, so that links to other times keep the panel open. */
    subject: string;
  }
  const { proofs, subject }: Props = $props();

  const i18n = useI18n();
  const words = $derived(i18n.t.explanations);

  /** Lines visible without a click. */
  const shown = 8;

  const at = (t: number) => ({ t: String(Math.round(t)), why: subject });
</script>

{#snippet lines(some: readonly Proof[])}
  <ul>
    {#each some as proof, place (place)}
      {@const time = clock(proof.t)}
      <li>
        <a
          class="mono time"
          href={href('timeline', null, at(proof.t))}
          aria-label={words.atThatMoment(time)}
        >
          {time}
        </a>
        <span class="mono node">{proof.node}</span>
        <span class="said">{say(words.proofs, proof)}</span>
        <a
          class="stage"
          href={href('cluster', null, at(proof.t))}
          aria-label={words.onStageAt(time)}
          title={words.onStage}
        >
          ◎
        </a>
      </li>
    {/each}
  </ul>
{/snippet}

<section aria-label={words.evidence}>
  <h4>{words.evidence}</h4>
  {@render lines(proofs.slice(0, shown))}
  {#if proofs.length > shown}
    <details>
      <summary>{words.more(proofs.length - shown)}</summary>
      {@render lines(proofs.slice(shown))}
    </details>
  {/if}
</section>

<style>
  h4 {
    margin: 0;
    color: var(--ink-faint);
    font-size: var(--text-s);
    font-weight: 400;
  }

  li {
    display: grid;
    grid-template-columns: max-content 2.25rem minmax(0, 1fr) 1.5rem;
    gap: 0 var(--space-2);
    align-items: baseline;
    padding: 0.125rem 0;
    border-top: 1px solid var(--line);
    font-size: var(--text-s);
  }

  a {
    min-height: 1.5rem;
    color: inherit;
    text-decoration-color: var(--control-line);
    text-underline-offset: 0.2em;
  }

  summary {
    min-height: 1.5rem;
    color: var(--ink-soft);
    font-size: var(--text-s);
    cursor: pointer;
  }

  .node {
    font-weight: 600;
  }

  .said {
    color: var(--ink-soft);
    overflow-wrap: anywhere;
  }

  .stage {
    text-align: center;
    text-decoration: none;
  }
</style>
