<script lang="ts">
  import type { KvExchange } from '../logic/kv-exchange.js';
  import { textOf } from '../logic/value-text.js';
  import { latency } from '../../../i18n/notation.js';
  import { useKeys } from '../state/keys.svelte.js';
  import { useActions, useI18n } from '../../../state/context.js';
  import CopyButton from '../../../ui/CopyButton.svelte';
  import WriteLife from './WriteLife.svelte';

  /** The latest requests and their results. */
  const actions = useActions();
  const i18n = useI18n();
  const keys = useKeys();
  const words = $derived(i18n.t.keys);

  /** The value that a read returned, as text; null if there is none. */
  function valueOf({ result }: KvExchange): string | null {
    if (result.state !== 'answered' || result.answer.verb !== 'get' || !result.answer.found) {
      return null;
    }
    const { value } = result.answer.found;
    return textOf(value) ?? words.noText(value.length);
  }
</script>

{#if keys.exchanges.length === 0}
  <p class="none">{words.promise}</p>
{/if}
<ol aria-label={words.exchanges} aria-live="polite">
  {#each keys.exchanges as exchange (exchange.id)}
    {@const { operation, node, result, curl, write } = exchange}
    {@const value = valueOf(exchange)}
    <li data-testid="exchange" data-state={result.state} data-verb={operation.verb}>
      <header>
        <p>
          <b>{words.verbs[operation.verb]} <span class="mono">{operation.key}</span></b>
          {words.at(node)}
          {#if result.state === 'answered'}<small>{latency(result.tookMs)}</small>{/if}
        </p>
        {#if exchange.undo}
          <button
            type="button"
            class="button undo"
            aria-label={words.undoName(operation.key)}
            disabled={actions.whyNot('writer') !== null}
            onclick={() => void keys.undo(exchange)}
          >
            {words.undo}
          </button>
        {/if}
        <CopyButton text={curl} name={words.curl} />
      </header>
      {#if result.state === 'failed'}
        <p class="failed" data-field="problem">{i18n.t.failure.explain(result.problem)}</p>
      {:else if result.state === 'answered'}
        {#if value !== null}
          <!-- Only an element that takes the focus can be scrolled by keyboard. -->
          <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
          <pre data-field="value" role="group" tabindex="0" aria-label={words.value}>{value}</pre>
        {/if}
        <p data-field="answer">{words.answer(result.answer)}</p>
      {:else if !write}
        <p>{words.pending}</p>
      {/if}
      {#if write}<WriteLife {write} failed={result.state === 'failed'} />{/if}
    </li>
  {/each}
</ol>

<style>
  ol:not(:empty) {
    display: grid;
    gap: var(--space-3);
    max-height: 24rem;
    overflow-y: auto;
  }

  li {
    display: grid;
    gap: var(--space-1);
    min-width: 0;
    padding-left: var(--space-3);
    border-left: 2px solid var(--control-line);
    color: var(--ink-soft);
  }

  li[data-state='answered'] {
    border-color: var(--ok);
  }

  li[data-state='failed'] {
    border-color: var(--crit);
  }

  .none {
    color: var(--ink-faint);
  }

  header {
    display: flex;
    align-items: baseline;
    justify-content: space-between;
    gap: var(--space-3);
  }

  header p {
    min-width: 0;
    overflow-wrap: anywhere;
  }

  b {
    color: var(--ink);
    font-weight: 600;
  }

  small {
    margin-left: var(--space-1);
    color: var(--ink-faint);
  }

  .failed {
    color: var(--crit);
  }

  pre {
    max-height: 10rem;
    overflow: auto;
    color: var(--ink);
    white-space: pre-wrap;
    overflow-wrap: anywhere;
  }

  .undo {
    margin-left: auto;
  }
</style>
