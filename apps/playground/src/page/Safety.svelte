<script lang="ts">
  import { usePlayground } from './context.js';

  /** The safety properties of Raft, the broken ones first. */
  const playground = usePlayground();
  const { words, violations } = $derived(playground);
  const meanings: Readonly<Record<string, string>> = $derived(words.rules);
  const kept = $derived(
    Object.keys(meanings).filter((name) => !violations.some(({ rule }) => rule === name)),
  );
</script>

<ul aria-label={words.safety}>
  {#each violations as { rule, at, detail } (rule)}
    <li class="broken">
      <b>✕ {rule}</b>
      {meanings[rule]}
      {words.broken(at, detail)}
    </li>
  {/each}
  {#each kept as rule (rule)}
    <li><b>✓ {rule}</b> {meanings[rule]} <span class="hidden-text">{words.holds}</span></li>
  {/each}
</ul>

<style>
  ul {
    position: relative;
    display: grid;
    gap: var(--space-2);
    color: var(--ink-soft);
    font-size: var(--text-s);
  }

  b {
    display: block;
    color: var(--ok);
  }

  .broken {
    padding: var(--space-2);
    border-radius: var(--radius-s);
    background: var(--crit-wash);
    color: var(--ink);
  }

  .broken b {
    color: var(--crit);
  }
</style>
