<script lang="ts">
  import { useAccess, useCluster } from '../state/context.js';
  import Menu from '../ui/Menu.svelte';

  /** The role of the token in use. Not shown for a cluster without tokens. */
  const access = useAccess();
  const cluster = useCluster();
  // One node may refuse a token that the others accept.
  const isWithdrawn = $derived(
    access.isRefused && cluster.present.nodes.every(({ liveness }) => liveness !== 'live'),
  );
  const role = $derived(isWithdrawn ? null : access.role);
  const starred = (prefixes: readonly string[]) => prefixes.map((one) => `${one}*`).join(' ');
  const allows = $derived({
    reader: 'only read',
    writer: `read${cluster.hasStore ? ' and write keys' : ''}, but not change the cluster`,
    operator: `change ${cluster.hasStore ? 'keys and ' : ''}the cluster`,
  });
</script>

{#if role !== null || access.hasOwnToken}
  <Menu label={role ?? 'Token'} name={role ? `Role: ${role}` : 'Your token'}>
    {#if role && access.scope}
      {const { read, write } = $derived(access.scope)}
      <p class="eyebrow">This token reads only <code>{starred(read)}</code></p>
      {#if write.length > 0}
        <p class="eyebrow">It writes only <code>{starred(write)}</code></p>
      {/if}
    {:else if role}
      <p class="eyebrow">This token can {allows[role]}.</p>
    {/if}
    <div class="menu-items">
      <button type="button" class="button" onclick={access.ask}>Use another token</button>
      {#if access.hasOwnToken}
        <button type="button" class="button" onclick={access.forget}>Forget token</button>
      {/if}
      {#if access.hasLogin}
        <button type="button" class="button" onclick={access.logOut}>Log out</button>
      {/if}
    </div>
  </Menu>
{/if}

<style>
  p {
    padding: var(--space-1) 0.625rem;
  }
</style>
