<script lang="ts">
  import type { Client } from '../lesson.js';

  /** Before the stop, the result would give away the answer. */
  const { client, isAtStop }: { client: Client; isAtStop: boolean } = $props();
</script>

<p class={[isAtStop && client.tone]} data-testid="client">
  <b>Client {client.name}</b>
  <span>{client.request}</span>
  <b class="result" style:visibility={isAtStop ? null : 'hidden'}>{client.result}</b>
</p>

<style>
  p {
    display: grid;
    padding: 0.25em 0.6em;
    border: 1.5px solid var(--control-line);
    border-radius: var(--radius-s);
    background: var(--surface);
    font-size: var(--text-s);
    line-height: 1.25;
    text-align: center;
  }

  b {
    font-weight: 600;
  }

  .good .result {
    color: var(--ok);
  }

  .bad .result {
    color: var(--crit);
  }
</style>
