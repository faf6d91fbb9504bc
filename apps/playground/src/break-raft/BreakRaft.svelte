<script lang="ts">
  import { Icon, useI18n } from '@quorate/dashboard/parts';
  import { usePlayground } from '../page/context.js';
  import { brokenRules } from './broken-rules.js';

  /** One button for each rule that can be broken. */
  const playground = usePlayground();
  const i18n = useI18n();
  const words = $derived(playground.words);

  function tryAlone(fault: string): void {
    playground.lesson = null;
    playground.start(fault);
  }
</script>

<section aria-label={words.breakRaft}>
  <header>
    <h2 tabindex="-1" {@attach (heading) => heading.focus()}>{words.breakRaft}</h2>
    <button
      type="button"
      class="button icon"
      aria-label={words.close}
      onclick={() => (playground.lesson = null)}
    >
      <Icon name="close" />
    </button>
  </header>
  <p>{words.breakHint}</p>
  {#each brokenRules as { fault, title, violates } (fault)}
    <button type="button" class="button rule" onclick={() => (playground.lesson = fault)}>
      <b>{title[i18n.language]}</b>
      <span>{words.violates(violates)}</span>
    </button>
  {/each}
  <details>
    <summary>{words.tryAlone}</summary>
    <div class="menu-items">
      {#each brokenRules as { fault, title } (fault)}
        <button type="button" class="button" onclick={() => tryAlone(fault)}>
          {title[i18n.language]}
        </button>
      {/each}
    </div>
  </details>
</section>

<style>
  section {
    display: grid;
    gap: var(--space-2);
  }

  header {
    display: flex;
    align-items: center;
    justify-content: space-between;
  }

  h2 {
    outline: none;
  }

  p,
  span,
  summary {
    color: var(--ink-soft);
    font-weight: 400;
  }

  summary {
    padding-block: var(--space-1);
    cursor: pointer;
  }

  .rule {
    flex-direction: column;
    align-items: start;
    gap: 0;
    padding-block: var(--space-2);
    text-align: left;
  }

  b {
    font-size: var(--text-m);
    font-weight: 600;
  }
</style>
