<script lang="ts">
  import TimeLink from '../../events/TimeLink.svelte';
  import type { Proof } from '../logic/answer.js';
  import { say } from '../../../text/phrases.js';
  import { explanationWords } from '../explanation-words.js';

  interface Props {
    proofs: readonly Proof[];
    /** The question, so that links to other times keep the panel open. */
    subject: string;
  }
  const { proofs, subject }: Props = $props();

  /** Lines visible without a click. */
  const shown = 8;
</script>

{#snippet lines(some: readonly Proof[])}
  <ul>
    {#each some as proof, place (place)}
      <li>
        <TimeLink t={proof.t} params={{ why: subject }} />
        <span class="mono node">{proof.node}</span>
        <span class="said">{say(explanationWords.proofs, proof)}</span>
      </li>
    {/each}
  </ul>
{/snippet}

<div>
  <h4>Evidence</h4>
  {@render lines(proofs.slice(0, shown))}
  {#if proofs.length > shown}
    <details>
      <summary>{proofs.length - shown} more</summary>
      {@render lines(proofs.slice(shown))}
    </details>
  {/if}
</div>

<style>
  h4 {
    margin: 0;
    color: var(--ink-faint);
    font-size: var(--text-s);
    font-weight: 400;
  }

  li {
    display: grid;
    grid-template-columns: max-content 2.25rem minmax(0, 1fr);
    gap: 0 var(--space-2);
    align-items: baseline;
    padding: 0.125rem 0;
    border-top: 1px solid var(--line);
    font-size: var(--text-s);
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
</style>
