<script lang="ts">
  import { href } from '../../../state/route.js';
  import { termAt } from '../../../history/logs/node-log.js';
  import { cellOf, markOf } from '../logic/log-cells.js';
  import type { Scene } from '../logic/scene.js';
  import { integer } from '../../../i18n/notation.js';
  import { useI18n, useRouter } from '../../../state/context.js';
  import LogPlace from './LogPlace.svelte';
  import StageTable from './StageTable.svelte';

  const { scene }: { scene: Scene } = $props();

  const i18n = useI18n();
  const router = useRouter();
  const t = $derived(i18n.t.stage);
  const shown = 20;
  let held = $state<number | null>(null);

  const tail = $derived(Math.max(1, scene.lastIndex - shown + 1));
  const from = $derived(Math.min(held ?? tail, tail));
  const columns = $derived([t.table.index, ...scene.logs.map(({ id }) => id)]);
  const last = $derived(Math.min(scene.lastIndex, from + shown - 1));
  /** Newest first. */
  const rows = $derived(Array.from({ length: last - from + 1 }, (_, at) => last - at));

  function show(index: number | null): void {
    held = index === null || index >= tail ? null : Math.max(1, index);
  }
</script>

<StageTable title={t.table.logs} {columns}>
  {#snippet tools()}
    <LogPlace {from} {tail} following={held === null} {show} select={show} />
  {/snippet}
  {#each rows as index (index)}
    <tr>
      <th scope="row">{integer(index)}</th>
      {#each scene.logs as log (log.id)}
        {@const state = cellOf(log, scene.leaderLog, scene.lastIndex, index)}
        {@const term = termAt(log, index)}
        {@const mark = markOf(log, index)}
        <td>
          {#if state === 'missing' || state === 'unwritten' || state === 'compacted'}
            {t.log.cells[state]}
          {:else}
            <a
              href={href('cluster', null, { ...router.params, entry: `${log.id}:${index}` })}
              aria-label={t.log.cell(log.id, index, term, state)}
            >
              {t.term}
              {term ?? '?'}, {t.log.cells[state]}{mark ? ` (${t.log.marks[mark]})` : ''}
            </a>
          {/if}
        </td>
      {/each}
    </tr>
  {/each}
</StageTable>
