<script lang="ts">
  import { useChaos, ttls } from '../state/chaos.svelte.js';
  import { useI18n } from '../../../state/context.js';

  /** The owner and the duration of faults that are injected from this page. */
  const i18n = useI18n();
  const chaos = useChaos();
  const words = $derived(i18n.t.chaos.settings);
</script>

<div>
  <label class="field" title={words.ownerHint}>
    {words.owner}
    <input
      bind:value={chaos.owner}
      placeholder={words.ownerExample}
      maxlength="64"
      autocomplete="nickname"
      spellcheck="false"
    />
  </label>
  <label class="field">
    {words.ttl}
    <select bind:value={chaos.ttl}>
      {#each ttls as ttl (ttl)}
        <option value={ttl}>{words.ttls(ttl)}</option>
      {/each}
    </select>
  </label>
</div>

<style>
  div {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(11rem, 1fr));
    gap: var(--space-3);
  }
</style>
