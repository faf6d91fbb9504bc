<script lang="ts">
  import { usePlayground } from '../page/context.js';
  import { barWords } from '../page/words.js';
  import { brokenRules } from './broken-rules.js';

  /** The safety properties of Raft, the broken ones first. */
  const playground = usePlayground();
  const { violations, job } = $derived(playground);
  const broken = $derived(brokenRules.find(({ fault }) => fault === playground.fault));
  const meanings: Readonly<Record<string, string>> = $derived(barWords.rules);
  const kept = $derived(
    Object.keys(meanings).filter((name) => !violations.some(({ rule }) => rule === name)),
  );
</script>

<h2>{job ? barWords.simulator(job) : barWords.safety}</h2>
{#if job}<p>{barWords.watchOnly}</p>{/if}
{#if broken}<p>{barWords.faulty(broken.title)}</p>{/if}
<ul aria-label={barWords.safety}>
  {#each violations as { rule, at, detail } (rule)}
    <li class="broken">
      <b>✕ {rule}</b>
      {meanings[rule]}
      {barWords.broken(at, detail)}
    </li>
  {/each}
  {#each kept as rule (rule)}
    <li><b>✓ {rule}</b> {meanings[rule]} <span class="hidden-text">{barWords.holds}</span></li>
  {/each}
</ul>

<style>
  h2,
  p {
    margin-bottom: var(--space-2);
  }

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
