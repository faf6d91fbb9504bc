<script lang="ts">
  import Menu from '../../../ui/Menu.svelte';
  import { markSigns } from './log-cells.js';
  import Square from './Square.svelte';
  import { clusterPageWords } from '../words.js';

  interface Props {
    /** The last visible index, and the last one of any log. */
    last: number;
    end: number;
    scrollTo: (last: number) => void;
  }

  const { last, end, scrollTo }: Props = $props();
</script>

<header>
  <h2>Logs</h2>
  {#if last < end}
    <button type="button" class="button" onclick={() => scrollTo(end)}>Follow latest</button>
  {:else}
    <p><Square state="committed" />committed</p>
    <p><Square state="uncommitted" />{clusterPageWords.log.cells.uncommitted}</p>
  {/if}
  <Menu name="Signs and earlier entries">
    <div>
      {#if end > 1}
        <label class="field">
          Go to index
          <input
            type="number"
            min="1"
            onchange={(event) => scrollTo(Math.round(event.currentTarget.valueAsNumber) || end)}
          />
        </label>
        <input
          type="range"
          min="1"
          max={end}
          value={last}
          aria-label="Last index shown"
          oninput={(event) => scrollTo(event.currentTarget.valueAsNumber)}
        />
      {/if}
      <p><Square state="committed" term={2} />number and colour: the term of the entry</p>
      <p><Square state="conflicting" term={2} />{clusterPageWords.log.cells.conflicting}</p>
      {#each ['configuration', 'joint', 'no-op', 'session'] as const as mark (mark)}
        <p><b>{markSigns[mark]}</b>{clusterPageWords.log.marks[mark]}</p>
      {/each}
      <p><b>▁</b>{clusterPageWords.log.cells.compacted}</p>
      <p><b>●</b>the leader knows that the log matches up to here</p>
      <p><b>○</b>the leader sends this entry next</p>
    </div>
  </Menu>
</header>

<style>
  header,
  p {
    display: flex;
    align-items: center;
    gap: var(--space-3);
  }

  h2 {
    margin-right: auto;
  }

  p {
    gap: 0.375rem;
    color: var(--ink-soft);
    font-size: var(--text-s);
  }

  div {
    display: grid;
    gap: var(--space-2);
    padding: var(--space-2);
  }

  b {
    flex: 0 0 1rem;
    text-align: center;
  }
</style>
