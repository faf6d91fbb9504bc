<script lang="ts">
  import { useI18n } from '@quorate/dashboard/parts';
  import type { Client } from '../lesson.js';
  import { panelWords } from '../words.js';

  /** Before the stop, the result would give away the answer. */
  const { client, isAtStop }: { client: Client; isAtStop: boolean } = $props();

  const i18n = useI18n();
  const { language } = $derived(i18n);
</script>

<p class={[isAtStop && client.tone]} data-testid="client">
  <b>{panelWords[language].client} {client.name}</b>
  <span>{client.request[language]}</span>
  <b class="result" style:visibility={isAtStop ? null : 'hidden'}>{client.result[language]}</b>
</p>

<style>
  p {
    display: grid;
    padding: 0.25em 0.6em;
    border: 1.5px solid var(--control-line);
    border-radius: var(--radius-s);
    background: var(--surface);
    font-size: clamp(11px, 1.2cqi, 15px);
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
