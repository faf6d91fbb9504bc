<script lang="ts">
  import type { NodeStatus } from '@quorate/contract';
  import { href } from '../../../state/route.js';
  import { useI18n } from '../../../state/context.js';

  /** Who is a member, by the newest configuration in this node's log. */
  const { status }: { status: NodeStatus } = $props();

  const i18n = useI18n();
  const t = $derived(i18n.t.nodes);
  const leaving = $derived(
    (status.outgoing ?? []).filter(({ id }) => !status.members.some((one) => one.id === id)),
  );
</script>

{#snippet row(id: string, role: string, address: string)}
  <li>
    <a class="mono" href={href('nodes', id)}>{id}</a>
    <span>{role}</span>
    <span class="mono address">{address}</span>
  </li>
{/snippet}

<section class="card" aria-labelledby="members-title">
  <h2 id="members-title">{t.sections.configuration}</h2>
  <ul>
    {#each status.members as { id, role, address } (id)}
      {@render row(id, t.states[role], address)}
    {/each}
    {#each leaving as { id, address } (id)}
      {@render row(id, t.members.leaving, address)}
    {/each}
  </ul>
  <p class="eyebrow" data-field="configuration">
    {t.members.asOf(status.configurationIndex)}{status.configurationCommitted
      ? ''
      : `, ${t.members.uncommitted}`}
    {#if status.outgoing}· {t.members.joint}{/if}
  </p>
</section>

<style>
  li {
    display: grid;
    grid-template-columns: 3rem 5rem 1fr;
    gap: var(--space-2);
    align-items: center;
    min-height: 1.5rem;
    border-top: 1px solid var(--line);
  }

  li:first-child {
    border-top: 0;
  }

  a {
    color: var(--ink);
    font-weight: 600;
    line-height: 1.5rem;
  }

  .address {
    color: var(--ink-faint);
    text-align: right;
    overflow-wrap: anywhere;
  }

  p {
    margin-top: var(--space-2);
  }
</style>
