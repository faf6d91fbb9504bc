<script lang="ts">
  import { figureInWords } from './figure-words.js';
  import type { Cell } from '../logic/compare.js';
  import { integer } from '../../../i18n/notation.js';
  import { useI18n } from '../../../state/context.js';

  /** One value. A symbol marks it if it differs from the leader's. */
  const { cell, live }: { cell: Cell; live: boolean } = $props();

  const i18n = useI18n();
  const t = $derived(i18n.t.nodes);
  /** What may be too long for its column. */
  const whole = $derived(
    cell.figure?.kind === 'digest' || cell.figure?.kind === 'name' ? cell.figure.value : undefined,
  );
  const far = $derived(integer(Math.abs(cell.by)));
  const meaning = $derived(cell.by === 0 ? t.differs : cell.by < 0 ? t.behind(far) : t.ahead(far));
</script>

<td class={{ odd: cell.odd, old: !live, word: cell.figure?.kind === 'state' }} title={whole}>
  {figureInWords(cell.figure, t)}
  {#if cell.differs}
    <small aria-hidden="true">{cell.by === 0 ? '≠' : `${cell.by < 0 ? '−' : '+'}${far}`}</small>
    <span class="hidden-text">({meaning})</span>
  {/if}
</td>

<style>
  td {
    padding: 0.1875rem var(--space-3);
    /* All nodes fit beside each other where the page has room for it. */
    max-width: clamp(7.5rem, calc((100cqi - 13rem) / var(--nodes)), 22rem);
    overflow: hidden;
    font-family: var(--mono);
    text-overflow: ellipsis;
    white-space: nowrap;
  }

  :global(tr:hover) > td {
    background: var(--inset);
  }

  small {
    margin-left: var(--space-1);
    color: var(--ink-faint);
  }

  td.odd {
    background: var(--warn-wash);
    box-shadow: inset 2px 0 0 var(--warn);
    font-weight: 600;
  }

  .odd small {
    color: var(--warn);
  }

  .word {
    font-family: var(--sans);
  }

  .old {
    color: var(--ink-faint);
    font-style: italic;
  }
</style>
