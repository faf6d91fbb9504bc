<script lang="ts">
  import { noDraft } from '../logic/draft.js';
  import { endsOf, type LinkView, reachability } from '../../../history/faults/reachability.js';
  import { useCluster, useI18n, useRouter } from '../../../state/context.js';
  import MatrixCell from './MatrixCell.svelte';
  import PassageMark from './PassageMark.svelte';

  /** The state of the link from each node to each other node. */
  const cluster = useCluster();
  const i18n = useI18n();
  const router = useRouter();
  const t = $derived(i18n.t.chaos);
  const ends = $derived(endsOf(cluster.view));
  const links = $derived(
    new Map(reachability(cluster.view).map((link) => [`${link.from}>${link.to}`, link])),
  );
  const chosen = $derived(router.params.link ?? null);
  /** The only cell in the Tab order; the arrow keys move from there. */
  const entry = $derived(
    chosen !== null && links.has(chosen) ? chosen : ([...links.keys()][0] ?? ''),
  );
  const seen = $derived([...new Set([...links.values()].map(({ passage }) => passage))]);
  let table: HTMLTableElement | undefined = $state();

  const steps: Readonly<Record<string, readonly [row: number, column: number]>> = {
    ArrowUp: [-1, 0],
    ArrowDown: [1, 0],
    ArrowLeft: [0, -1],
    ArrowRight: [0, 1],
  };

  /** The next cell in this direction. Skips the diagonal. */
  function onkeydown(event: KeyboardEvent, { from, to }: LinkView): void {
    const step = steps[event.key];
    if (!step) return;
    event.preventDefault();
    let [row, column] = [ends.indexOf(from) + step[0], ends.indexOf(to) + step[1]];
    if (row === column) [row, column] = [row + step[0], column + step[1]];
    const cell = `${ends[row] ?? ''}>${ends[column] ?? ''}`;
    table?.querySelector<HTMLElement>(`[data-link="${CSS.escape(cell)}"]`)?.focus();
  }

  function choose({ from, to }: LinkView): void {
    router.set({ ...noDraft, link: `${from}>${to}`, effect: 'cut' });
  }
</script>

<section class="card" aria-labelledby="matrix-title">
  <h2 id="matrix-title">{t.matrix.title}</h2>
  <p class="eyebrow">{t.matrix.caption}</p>
  <div class="scroller">
    <table bind:this={table} role="grid" aria-labelledby="matrix-title">
      <thead>
        <tr>
          <th scope="col" class="corner">{t.matrix.corner}</th>
          {#each ends as to (to)}
            <th scope="col" class="mono">{to}</th>
          {/each}
        </tr>
      </thead>
      <tbody>
        {#each ends as from (from)}
          <tr>
            <th scope="row" class="mono">{from}</th>
            {#each ends as to (to)}
              {@const link = links.get(`${from}>${to}`)}
              <td>
                {#if link}
                  {@const cell = `${from}>${to}`}
                  <MatrixCell
                    {link}
                    chosen={chosen === cell}
                    entry={cell === entry}
                    onclick={() => choose(link)}
                    onkeydown={(event: KeyboardEvent) => onkeydown(event, link)}
                  />
                {/if}
              </td>
            {/each}
          </tr>
        {/each}
      </tbody>
    </table>
  </div>
  <ul class="legend" aria-label={t.matrix.legend}>
    {#each seen as passage (passage)}
      <li><PassageMark {passage} /> {t.passages[passage]}</li>
    {/each}
  </ul>
</section>

<style>
  section {
    display: grid;
    align-content: start;
    gap: var(--space-2);
    padding: var(--space-4);
  }

  .scroller {
    overflow-x: auto;
  }

  table {
    width: auto;
    border-collapse: separate;
    border-spacing: 3px;
  }

  th {
    padding: 0.25rem 0.375rem;
    font-weight: 600;
    text-align: center;
  }

  .corner {
    width: 1px;
    text-align: left;
    color: var(--ink-faint);
    font-size: var(--text-s);
    font-weight: 400;
    white-space: nowrap;
  }

  td {
    width: 4rem;
    padding: 0;
  }

  .legend {
    display: flex;
    flex-wrap: wrap;
    gap: var(--space-1) var(--space-3);
    color: var(--ink-soft);
    font-size: var(--text-s);
  }

  .legend li {
    display: flex;
    align-items: center;
    gap: var(--space-1);
  }

  @media (max-width: 44rem) {
    section {
      padding: var(--space-3);
    }

    th {
      padding: 0.25rem 0;
    }
  }
</style>
