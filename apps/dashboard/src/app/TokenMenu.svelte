<script lang="ts">
  import { useAccess, useCluster, useI18n } from '../state/context.js';
  import Menu from '../ui/Menu.svelte';

  /** The role of the token in use. Not shown for a cluster without tokens. */
  const access = useAccess();
  const cluster = useCluster();
  const i18n = useI18n();
  const words = $derived(i18n.t.shell.token);
  // One node may refuse a token that the others accept.
  const isWithdrawn = $derived(
    access.isRefused && cluster.present.nodes.every(({ liveness }) => liveness !== 'live'),
  );
  const role = $derived(isWithdrawn ? null : access.role);
  const starred = (prefixes: readonly string[]) => prefixes.map((one) => `${one}*`).join(' ');
</script>

{#if role !== null || access.hasOwnToken}
  <Menu label={role ?? words.field} name={role ? words.role(role) : words.own}>
    {#if role && access.limits}
      {@const { read, write } = access.limits}
      <p class="eyebrow">{words.reads} <code>{starred(read)}</code></p>
      {#if write.length > 0}<p class="eyebrow">{words.writes} <code>{starred(write)}</code></p>{/if}
    {:else if role}<p class="eyebrow">{words.allows[role]}</p>{/if}
    <div class="menu-items">
      <button type="button" class="button" onclick={access.ask}>{words.another}</button>
      {#if access.hasOwnToken}
        <button type="button" class="button" onclick={access.forget}>{words.forget}</button>
      {/if}
    </div>
  </Menu>
{/if}

<style>
  p {
    padding: var(--space-1) 0.625rem;
  }
</style>
