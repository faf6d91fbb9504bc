<script lang="ts">
  import { useOverlay, usePreferences } from '../state/context.js';
  import { choicesOf, settingNames, settings } from '../state/preferences.svelte.js';
  import Dialog from '../ui/Dialog.svelte';

  /** Settings of the page, stored in this browser. */
  const overlay = useOverlay();
  const preferences = usePreferences();
</script>

<Dialog title="Settings" onclose={overlay.close}>
  {#each settingNames as name (name)}
    <fieldset>
      <legend>{settings[name].title}</legend>
      <div>
        {#each choicesOf(name) as [choice, label] (choice)}
          <label>
            <input
              type="radio"
              {name}
              value={choice}
              checked={preferences.chosen[name] === choice}
              onchange={() => preferences.choose(name, choice)}
            />
            {label}
          </label>
        {/each}
      </div>
    </fieldset>
  {/each}
</Dialog>

<style>
  fieldset {
    display: grid;
    grid-template-columns: 9rem 1fr;
    gap: var(--space-2);
    align-items: baseline;
    min-width: 0;
    margin: 0;
    padding: var(--space-2) 0;
    border: 0;
    border-top: 1px solid var(--line);
  }

  legend {
    float: left;
    padding: 0;
    color: var(--ink-soft);
  }

  div {
    display: flex;
    flex-wrap: wrap;
    gap: var(--space-1) var(--space-4);
  }

  label {
    display: inline-flex;
    align-items: center;
    gap: 0.375rem;
    min-height: 1.75rem;
    cursor: pointer;
  }

  input {
    margin: 0;
    accent-color: var(--ink);
  }

  @media (max-width: 30rem) {
    fieldset {
      grid-template-columns: 1fr;
      gap: 0;
    }
  }
</style>
