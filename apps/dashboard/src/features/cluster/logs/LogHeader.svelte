<script lang="ts">
  import { cellTexts } from './log-cells.js';
  import Square from './Square.svelte';

  interface Props {
    hasOnlyTerms: boolean;
    /** Each is null if no entries are hidden on its side. */
    showEarlier: (() => void) | null;
    showLatest: (() => void) | null;
  }

  const { hasOnlyTerms, showEarlier, showLatest }: Props = $props();
</script>

<header>
  <h2>Logs</h2>
  {#if hasOnlyTerms}
    <p>number and colour: the term of the entry</p>
  {:else}
    <p><Square state="committed" />committed</p>
    <p><Square state="uncommitted" />{cellTexts.uncommitted}</p>
  {/if}
  {#if showEarlier ?? showLatest}
    <p>
      <button
        type="button"
        class="button"
        disabled={!showEarlier}
        data-repeats
        onclick={showEarlier}
      >
        Earlier
      </button>
      <button type="button" class="button" disabled={!showLatest} onclick={showLatest}>
        Latest
      </button>
    </p>
  {/if}
</header>

<style>
  header,
  p {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 var(--space-3);
  }

  h2 {
    margin-right: auto;
  }

  p {
    gap: 0.375rem;
    color: var(--ink-soft);
    font-size: var(--text-s);
  }

  button {
    min-height: 1.5rem;
    margin-bottom: 2px;
  }
</style>
