<script lang="ts">
  import { Icon } from '@quorate/dashboard/parts';
  import { usePlayground } from '../page/context.js';
  import { brokenRules } from './broken-rules.js';

  /** One button for each rule that can be broken. */
  const playground = usePlayground();
</script>

<section aria-label="Break Raft">
  <header>
    <h2 tabindex="-1" {@attach (heading) => heading.focus()}>Break Raft</h2>
    <button
      type="button"
      class="button icon"
      aria-label="Close"
      onclick={() => (playground.lesson = null)}
    >
      <Icon name="close" />
    </button>
  </header>
  <p>Each button takes one rule out of the nodes, and plays a run that needs it.</p>
  {#each brokenRules as { fault, title, violates } (fault)}
    <button type="button" class="button rule" onclick={() => (playground.lesson = fault)}>
      <b>{title}</b>
      <span>Violates {violates}</span>
    </button>
  {/each}
  <p>To cause the violation with your own moves, try the <a href="?lesson">puzzles</a>.</p>
</section>

<style>
  section {
    display: grid;
    gap: var(--space-2);
  }

  header {
    display: flex;
    align-items: center;
    justify-content: space-between;
  }

  h2 {
    outline: none;
  }

  p,
  span {
    color: var(--ink-soft);
    font-weight: 400;
  }

  a {
    color: inherit;
  }

  .rule {
    flex-direction: column;
    align-items: start;
    gap: 0;
    padding-block: var(--space-2);
    text-align: left;
  }

  b {
    font-size: var(--text-m);
    font-weight: 600;
  }
</style>
