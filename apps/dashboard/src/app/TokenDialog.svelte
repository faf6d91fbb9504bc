<script lang="ts">
  import { useAccess } from '../state/context.js';
  import Dialog from '../ui/Dialog.svelte';

  /** Asks for the token that the nodes want. */
  const access = useAccess();
  const reason = $derived.by(() => {
    if (access.neededRole) return `This needs a token with the role ${access.neededRole}.`;
    if (!access.isRefused) return 'The page uses this token instead of the present one.';
    return access.hasOwnToken
      ? 'The nodes do not know this token. It may have been rotated.'
      : 'The nodes of this cluster need a token.';
  });
  let token = $state('');

  function onsubmit(event: SubmitEvent): void {
    event.preventDefault();
    access.use(token.trim());
  }
</script>

<Dialog title="Enter your token" onclose={access.cancel}>
  <form {onsubmit}>
    <p>{reason}</p>
    {#if access.isRefused && !access.hasOwnToken}
      <p>
        If the dashboard server has printed a login link, you can open the latest one instead.
        {#if access.hasLogin}A login ends when that server restarts, or its token changes.{/if}
      </p>
    {/if}
    <label class="field">
      Token
      <!-- svelte-ignore a11y_autofocus -->
      <input type="password" bind:value={token} autocomplete="off" autofocus />
    </label>
    <p class="eyebrow">
      This browser tab keeps it until you close the tab. With another token, the page forgets its
      history, its values and your unsaved edits.
    </p>
    <button class="button primary">Use this token</button>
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
