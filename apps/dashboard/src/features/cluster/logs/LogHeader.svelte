<script lang="ts">
  import { useI18n } from '../../../state/context.js';
  import Menu from '../../../ui/Menu.svelte';
  import { markSigns } from './log-cells.js';
  import Square from './Square.svelte';

  interface Props {
    /** The last visible index, and the last one of any log. */
    last: number;
    end: number;
    scrollTo: (last: number) => void;
  }

  const { last, end, scrollTo }: Props = $props();

  const i18n = useI18n();
  const words = $derived(i18n.t.clusterPage.log);
</script>

<header>
  <h2>{words.title}</h2>
  {#if last < end}
    <button type="button" class="button" onclick={() => scrollTo(end)}>{words.follow}</button>
  {:else}
    <p><Square state="committed" />{words.legend.committed}</p>
    <p><Square state="uncommitted" />{words.cells.uncommitted}</p>
  {/if}
  <Menu name={words.more}>
    <div>
      {#if end > 1}
        <label class="field">
          {words.jump}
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
          aria-label={words.scroll}
          oninput={(event) => scrollTo(event.currentTarget.valueAsNumber)}
        />
      {/if}
      <p><Square state="committed" term={2} />{words.legend.term}</p>
      <p><Square state="conflicting" term={2} />{words.cells.conflicting}</p>
      {#each ['configuration', 'joint', 'no-op', 'session'] as const as mark (mark)}
        <p><b>{markSigns[mark]}</b>{words.marks[mark]}</p>
      {/each}
      <p><b>▁</b>{words.cells.compacted}</p>
      <p><b>●</b>{words.legend.match}</p>
      <p><b>○</b>{words.legend.next}</p>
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
