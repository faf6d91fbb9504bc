<script lang="ts">
  import type { Snippet } from 'svelte';
  import { figureInWords } from './figure-words.js';
  import type { ComparedSection } from '../logic/compare.js';
  import { integer } from '../../../i18n/notation.js';
  import { useI18n } from '../../../state/context.js';

  interface Props {
    section: ComparedSection;
    /** The node whose values are listed. */
    of: string;
    children?: Snippet;
  }
  /** One section of variables of one node. Unknown ones are left out. */
  const { section, of, children }: Props = $props();

  const i18n = useI18n();
  const t = $derived(i18n.t.nodes);
  const facts = $derived(
    section.rows.flatMap(({ id, cells }) => {
      const cell = cells.find(({ node }) => node === of);
      return cell?.figure ? [{ id, cell }] : [];
    }),
  );
  const signOf = (by: number) => (by === 0 ? '≠' : `${by < 0 ? '−' : '+'}${integer(Math.abs(by))}`);
</script>

{#if facts.length > 0}
  <section class="card" aria-labelledby="facts-{section.id}">
    <h2 id="facts-{section.id}">{t.sections[section.id]}</h2>
    <dl>
      {#each facts as { id, cell } (id)}
        <div class={{ odd: cell.odd }}>
          <dt>{t.rows[id]}</dt>
          <dd data-fact={id} data-value={cell.figure?.value}>
            {figureInWords(cell.figure, t)}
            {#if cell.differs}
              <small aria-hidden="true">{signOf(cell.by)}</small>
              <span class="hidden-text">({t.differs})</span>
            {/if}
          </dd>
        </div>
      {/each}
    </dl>
    {@render children?.()}
  </section>
{/if}

<style>
  dl {
    display: grid;
  }

  div {
    display: flex;
    justify-content: space-between;
    gap: var(--space-3);
    padding: 0.1875rem 0;
    border-top: 1px solid var(--line);
  }

  div:first-child {
    border-top: 0;
  }

  dt {
    flex: none;
    color: var(--ink-soft);
  }

  dd {
    min-width: 0;
    font-family: var(--mono);
    text-align: right;
    overflow-wrap: anywhere;
  }

  small {
    color: var(--ink-faint);
  }

  .odd {
    margin-inline: -0.5rem;
    padding-inline: 0.5rem;
    background: var(--warn-wash);
    box-shadow: inset 2px 0 0 var(--warn);
  }

  .odd small {
    color: var(--warn);
  }
</style>
