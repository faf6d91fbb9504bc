<script lang="ts">
  import { usePlayground } from '../page/context.js';
  import { brokenRules } from './broken-rules.js';

  /** The safety properties of Raft, the broken ones first. */
  const playground = usePlayground();
  const { violations, job } = $derived(playground);
  const broken = $derived(brokenRules.find(({ fault }) => fault === playground.fault));
  /** Figure 3 of the paper. */
  const meanings: Readonly<Record<string, string>> = {
    'Election Safety': 'At most one leader is elected in a term.',
    'Leader Append-Only': 'A leader only appends to its log. It never changes or deletes entries.',
    'Log Matching': 'Logs with an entry of the same index and term are equal up to that entry.',
    'Leader Completeness': 'A committed entry is in the log of every later leader.',
    'State Machine Safety': 'No two nodes apply different entries at the same index.',
  };
  const kept = $derived(
    Object.keys(meanings).filter((name) => !violations.some(({ rule }) => rule === name)),
  );
</script>

{#if job}
  <h2>
    Simulator: seed {job.type === 'seed' ? job.run.seed : `${job.seed}, planted bug ${job.name}`}
  </h2>
  <p>
    This is a run of the simulator. You can watch it, but not change it. To continue, choose Run or
    Step.
  </p>
{:else}
  <h2>Safety properties of Raft</h2>
{/if}
{#if broken}
  <p>All nodes have the fault “{broken.title}”. Time stops when a property is violated.</p>
{/if}
<ul aria-label="Safety properties of Raft">
  {#each violations as { rule, at, detail } (rule)}
    <li class="broken">
      <b>✕ {rule}</b>
      {meanings[rule]}
      Violated at {(at / 1_000).toFixed(3)} s: {detail}.
    </li>
  {/each}
  {#each kept as rule (rule)}
    <li><b>✓ {rule}</b> {meanings[rule]} <span class="hidden-text">Holds.</span></li>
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
