<script lang="ts">
  import { useFaultInjector, ttls } from '../state/injector.svelte.js';
  import { useI18n } from '../../../state/context.js';

  /** The owner and the duration of faults that are injected from this page. */
  const i18n = useI18n();
  const injector = useFaultInjector();
  const words = $derived(i18n.t.faults.settings);
</script>

<div>
  <label class="field" title={words.ownerHint}>
    {words.owner}
    <input
      bind:value={injector.owner}
      placeholder={words.ownerExample}
      maxlength="64"
      autocomplete="nickname"
      spellcheck="false"
    />
  </label>
  <label class="field">
    {words.ttl}
    <select bind:value={injector.ttl}>
      {#each ttls as ttl (ttl)}
        <option value={ttl}>{words.ttls(ttl)}</option>
      {/each}
    </select>
  </label>
</div>

<style>
  div {
    display: grid;
    grid-template-columns: 1fr max-content;
    gap: var(--space-3);
  }
</style>
