<script lang="ts">
  import type { NodeLog, NodeProcess } from '@quorate/contract';
  import { logOf } from '../../../api/supervisor-api.js';
  import { type Problem, problemOf } from '../../../api/failure.js';
  import { usePlayhead } from '../../../state/context.js';
  import { integer } from '../../../text/notation.js';
  import { count } from '../../../text/phrases.js';
  import { failureText } from '../../../text/failure.js';

  /** The latest output of a node's process; on request, everything that the supervisor keeps. */
  const { process }: { process: NodeProcess } = $props();

  const playhead = usePlayhead();
  const shownLines = 60;

  /** The node is stored with the answer, because the page may show another node by then. */
  let fetched = $state.raw<{ readonly node: string; readonly log: NodeLog } | null>(null);
  let problem = $state.raw<Problem | null>(null);

  const all = $derived(fetched?.node === process.id ? fetched.log : null);
  const lines = $derived(all ? all.lines : process.log.slice(-shownLines));

  async function fetchAll(): Promise<void> {
    const node = process.id;
    problem = null;
    try {
      fetched = { node, log: await logOf(node) };
    } catch (error) {
      problem = problemOf(error, 'read');
    }
  }

  function toEnd(pre: HTMLPreElement): void {
    pre.scrollTop = pre.scrollHeight;
  }
</script>

<section class="card" aria-labelledby="log-title">
  <header>
    <h2 id="log-title">Log output (times in UTC)</h2>
    {#if all}
      <p class="eyebrow">
        {count(all.lines.length, 'line')}{all.earlier > 0
          ? `, ${integer(all.earlier)} before them`
          : ''}
      </p>
      <button type="button" class="button" onclick={() => (fetched = null)}>Follow latest</button>
    {:else if playhead.isLive}
      <button type="button" class="button" onclick={() => void fetchAll()}>Show all lines</button>
    {/if}
  </header>
  {#if problem}<p class="problem" role="status">{failureText(problem)}</p>{/if}
  {#if lines.length === 0}
    <p class="eyebrow">No output yet.</p>
  {:else}
    {#key all}
      <!-- Only an element that takes the focus can be scrolled by keyboard. -->
      <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
      <pre tabindex="0" role="group" aria-labelledby="log-title" {@attach toEnd}>{
        lines.join('\n')
      }</pre>
    {/key}
  {/if}
</section>

<style>
  section {
    display: flex;
    flex-direction: column;
    max-height: max(18rem, 100dvh - 22rem);
    padding: var(--space-3) var(--space-4);
  }

  header {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--space-2) var(--space-3);
    margin-bottom: var(--space-2);
  }

  h2 {
    flex: 1;
  }

  pre {
    flex: 1;
    min-height: 0;
    overflow: auto;
    padding: var(--space-2);
    border-radius: var(--radius-s);
    background: var(--inset);
    color: var(--ink-soft);
    font-size: 0.6875rem;
    line-height: 1.5;
  }
</style>
