<script lang="ts">
  import { useAccess, useI18n } from '../state/context.js';
  import Dialog from '../ui/Dialog.svelte';

  /** Asks for the token that the nodes want. */
  const access = useAccess();
  const i18n = useI18n();
  const words = $derived(i18n.t.shell.token);
  const reason = $derived.by(() => {
    if (access.neededRole) return i18n.t.actions.needsRole(access.neededRole);
    if (!access.isRefused) return words.replaces;
    return access.hasOwnToken ? words.wrong : words.missing;
  });
  let token = $state('');

  function onsubmit(event: SubmitEvent): void {
    event.preventDefault();
    access.use(token.trim());
  }
</script>

<Dialog title={words.title} onclose={access.cancel}>
  <form {onsubmit}>
    <p>{reason}</p>
    <label class="field">
      {words.field}
      <!-- svelte-ignore a11y_autofocus -->
      <input type="password" bind:value={token} autocomplete="off" autofocus />
    </label>
    <p class="eyebrow">{words.kept}</p>
    <button class="button primary">{words.use}</button>
  </form>
</Dialog>

<style>
  form {
    display: grid;
    gap: var(--space-3);
    justify-items: start;
  }

  label {
    width: 100%;
  }
</style>
