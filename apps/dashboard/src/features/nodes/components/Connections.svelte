<script lang="ts">
  import type { Connection } from '@quorate/contract';
  import { useI18n } from '../../../state/context.js';

  /** The node's connections to its peers, with the error if there is none. */
  const { connections }: { connections: readonly Connection[] } = $props();

  const i18n = useI18n();
  const t = $derived(i18n.t.nodes.connections);
</script>

<section class="card" aria-labelledby="connections-title">
  <h2 id="connections-title">{t.title}</h2>
  <ul>
    {#each connections as { id, connected, error, protocol } (id)}
      <li class={{ broken: !connected }}>
        <b class="mono">{id}</b>
        <span>
          <span aria-hidden="true">{connected ? '✓' : '✕'}</span>
          {connected ? t.open : t.broken}
          {#if protocol !== null}<small>{t.protocol(protocol)}</small>{/if}
        </span>
        {#if error}<p>{error}</p>{/if}
      </li>
    {:else}
      <li>{t.none}</li>
    {/each}
  </ul>
</section>

<style>
  li {
    display: grid;
    grid-template-columns: 3rem 1fr;
    gap: 0 var(--space-3);
    padding: var(--space-1) 0;
    border-top: 1px solid var(--line);
  }

  li:first-child {
    border-top: 0;
  }

  small,
  p {
    color: var(--ink-faint);
    font-size: var(--text-s);
  }

  p {
    grid-column: 2;
    overflow-wrap: anywhere;
  }

  .broken span {
    color: var(--crit);
  }
</style>
