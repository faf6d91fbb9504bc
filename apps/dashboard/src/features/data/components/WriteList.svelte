<script lang="ts">
  import WriteLife from './WriteLife.svelte';
  import type { DataDesk } from '../state/data-desk.svelte.js';
  import type { Write } from '../state/writes.svelte.js';
  import { useI18n } from '../../../state/context.js';

  /** Writes from this page, newest first, with a button to undo each. */
  const { data }: { data: DataDesk } = $props();

  const i18n = useI18n();
  const t = $derived(i18n.t.data);

  function nameOf({ operation, isUndo }: Write): string {
    const name = operation.verb === 'set' ? t.wrote(operation.key) : t.deleted(operation.key);
    return isUndo ? t.undone(name) : name;
  }

  function resultOf({ result }: Write): string {
    switch (result.state) {
      case 'requested':
        return t.writing;
      case 'done':
        return t.done(result.index, result.term);
      case 'refused':
        return t.refused;
      case 'failed':
        return i18n.t.failure.explain(result.problem);
    }
  }

  async function undo(write: Write): Promise<void> {
    if (!data.source) return;
    await data.writes.undo(write, data.source.address);
    data.reread();
  }
</script>

{#if data.writes.all.length > 0}
  <section aria-labelledby="writes-title">
    <h3 id="writes-title">{t.writes}</h3>
    <ol aria-live="polite">
      {#each data.writes.all as write (write.id)}
        <li data-testid="write" data-state={write.result.state}>
          <p>
            <b class="mono">{nameOf(write)}</b>
            <span data-field="result">{resultOf(write)}</span>
          </p>
          {#if write.result.state !== 'refused'}
            <WriteLife write={write.followed} failed={write.result.state === 'failed'} />
          {/if}
          {#if write.undo}
            <button
              type="button"
              class="button"
              aria-label={i18n.t.keys.undoName(write.operation.key)}
              onclick={() => void undo(write)}
            >
              {i18n.t.keys.undo}
            </button>
          {/if}
        </li>
      {/each}
    </ol>
  </section>
{/if}

<style>
  section {
    margin-top: auto;
    padding: var(--space-3) var(--space-4);
    border-top: 1px solid var(--line);
  }

  h3 {
    margin-bottom: var(--space-2);
    color: var(--ink-faint);
    font-size: var(--text-s);
    font-weight: 400;
  }

  ol {
    display: grid;
    gap: var(--space-2);
  }

  li {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 var(--space-3);
    padding-left: var(--space-3);
    border-left: 2px solid var(--control-line);
  }

  li[data-state='done'] {
    border-color: var(--ok);
  }

  li:is([data-state='failed'], [data-state='refused']) {
    border-color: var(--crit);
  }

  p {
    /* Moves to its own line when the space beside the steps is too small. */
    flex: 1 1 16rem;
    min-width: min(16rem, 100%);
    color: var(--ink-soft);
    overflow-wrap: anywhere;
  }

  b {
    color: var(--ink);
    font-weight: 600;
  }
</style>
