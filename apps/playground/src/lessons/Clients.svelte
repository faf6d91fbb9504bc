<script lang="ts">
  import type { Client, Language } from './lesson.js';
  import { panelWords } from './words.js';

  const { clients, language }: { clients: readonly Client[]; language: Language } = $props();
</script>

<dl>
  {#each clients as { name = '', state, tone } (name)}
    <div class={tone}>
      <dt>{panelWords[language].client} {name}</dt>
      <dd>{state[language]}</dd>
    </div>
  {/each}
</dl>

<style>
  dl {
    display: grid;
    gap: var(--space-1);
    font-size: var(--text-m);
  }

  div {
    display: flex;
    gap: var(--space-2);
    padding: 0.125rem var(--space-2);
    border-left: 3px solid var(--control-line);
    background: var(--inset);
  }

  dt {
    font-weight: 600;
    white-space: nowrap;
  }

  .good {
    border-color: var(--ok);
    background: var(--ok-wash);
  }

  .bad {
    border-color: var(--crit);
    background: var(--crit-wash);
  }
</style>
