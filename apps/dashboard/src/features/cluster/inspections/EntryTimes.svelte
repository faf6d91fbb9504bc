<script lang="ts">
  import { entryTimes } from './entry-times.js';
  import { useCluster } from '../../../state/context.js';
  import { inspectionWords } from './words.js';

  /** When each node received and committed an entry, as a small chart. */
  const { index, term }: { index: number; term: number } = $props();

  const cluster = useCluster();
  const steps = ['appended', 'durable', 'committed', 'applied'] as const;
  const all = $derived(
    cluster.view.nodes.flatMap(({ id }) => {
      const node = cluster.history.nodes.get(id);
      return node ? [entryTimes(node, index, term, cluster.view.at)] : [];
    }),
  );
  const moments = $derived(
    all.flatMap((times) => steps.flatMap((step) => (times[step] === null ? [] : [times[step]]))),
  );
  const first = $derived(Math.min(...moments));
  const span = $derived(Math.max(...moments) - first);
  const share = (at: number) => (span === 0 ? 0 : ((at - first) / span) * 100);
</script>

<h3>When each node stored it</h3>
{#if moments.length === 0}
  <p class="eyebrow">No times are known: the nodes stored it before this page was opened.</p>
{:else}
  <div class="scroll">
    <table>
      <thead>
        <tr>
          <th scope="col">Node</th>
          {#each steps as step (step)}
            <th scope="col">{inspectionWords.entry.columns[step]}</th>
          {/each}
        </tr>
      </thead>
      <tbody>
        {#each all as times (times.id)}
          <tr>
            <th scope="row">{times.id}</th>
            {#each steps as step (step)}
              <td class="mono">
                {times[step] === null ? '–' : `+${(times[step] - first).toFixed(2)} ms`}
              </td>
            {/each}
          </tr>
          <tr class="bars" aria-hidden="true">
            <td colspan="5">
              <div>
                {#each steps as step (step)}
                  {#if times[step] !== null}
                    <i class={step} style:left="{share(times[step])}%"></i>
                  {/if}
                {/each}
              </div>
            </td>
          </tr>
        {/each}
      </tbody>
    </table>
  </div>
  <p class="eyebrow">Times count from the first append.</p>
{/if}

<style>
  h3 {
    margin: var(--space-4) 0 var(--space-2);
    font-size: var(--text-m);
  }

  .scroll {
    overflow-x: auto;
  }

  table {
    font-size: var(--text-s);
  }

  th,
  td {
    padding: 0.1875rem 0.25rem;
    text-align: right;
    white-space: nowrap;
  }

  th:first-child {
    text-align: left;
  }

  .bars td {
    padding: 0 6px var(--space-2);
  }

  .bars div {
    position: relative;
    height: 8px;
    border-bottom: 1px solid var(--line);
  }

  i {
    position: absolute;
    width: 8px;
    height: 8px;
    margin-left: -4px;
    border: 1.5px solid var(--ink);
    border-radius: 50%;
    background: var(--surface);
  }

  .durable {
    border-radius: 0;
  }

  .committed {
    background: var(--ink);
  }

  .applied {
    border-color: var(--follower);
    background: var(--follower);
  }
</style>
