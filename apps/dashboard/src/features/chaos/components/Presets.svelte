<script lang="ts">
  import { presets } from '../logic/presets.js';
  import { useActions, useI18n, useRouter } from '../../../state/context.js';

  /** Ready-made faults. Each is previewed before it is applied. */
  const actions = useActions();
  const i18n = useI18n();
  const router = useRouter();
  const t = $derived(i18n.t.chaos);
</script>

<section class="card" aria-labelledby="presets-title">
  <h2 id="presets-title">{t.partition.presets}</h2>
  <ul>
    {#each presets as preset (preset)}
      {@const action = actions.find(`preset:${preset}`)}
      <li>
        <button
          type="button"
          class="preset"
          aria-pressed={router.params.preset === preset}
          disabled={action?.unavailable !== null}
          title={action?.unavailable ?? undefined}
          onclick={action?.run}
        >
          <strong>{t.presets[preset]}</strong>
          <span>{t.lessons[preset]}</span>
        </button>
      </li>
    {/each}
  </ul>
</section>

<style>
  section {
    display: grid;
    gap: var(--space-3);
    padding: var(--space-4);
  }

  ul {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(15rem, 100%), 1fr));
    gap: var(--space-2);
  }

  li {
    display: grid;
  }

  .preset {
    display: grid;
    align-content: start;
    gap: 2px;
    padding: var(--space-2) var(--space-3);
    border: 1px solid var(--line);
    border-radius: var(--radius-s);
    background: var(--inset);
    text-align: left;
    cursor: pointer;
  }

  .preset:hover:not(:disabled) {
    border-color: var(--control-line);
  }

  .preset[aria-pressed='true'] {
    border-color: var(--ink);
    box-shadow: inset 0 0 0 1px var(--ink);
  }

  .preset:disabled {
    cursor: default;
  }

  .preset:disabled strong {
    color: var(--ink-faint);
  }

  strong {
    font-weight: 600;
  }

  span {
    color: var(--ink-soft);
    font-size: var(--text-s);
    line-height: 1.35;
  }
</style>
