<script lang="ts">
  import type { LeaseList } from '@quorate/contract';
  import { duration } from '../../../i18n/notation.js';
  import { useI18n, useRouter } from '../../../state/context.js';
  import { href } from '../../../state/route.js';
  import { readLeases } from '../state/listings.js';
  import LeasePane from './LeasePane.svelte';
  import PagedTable from './PagedTable.svelte';
  import TimeLeft from './TimeLeft.svelte';

  type Lease = LeaseList['items'][number];

  const router = useRouter();
  const i18n = useI18n();
  const t = $derived(i18n.t.data);
  const selected = $derived(Number(router.params.lease) || null);
</script>

{#snippet more(count = 0, named: readonly unknown[] = [])}
  {#if count > named.length}<p class="note">{t.andMore(count - named.length)}</p>{/if}
{/snippet}

<div class="split">
  <div class="card pane">
    <PagedTable
      name={t.tabs.leases}
      columns={t.leaseColumns}
      read={readLeases}
      idOf={({ id }: Lease) => id}
      empty={t.noLeases}
    >
      {#snippet row({ id, ttlMs, remainingMs, owner, contents }: Lease, at: number)}
        <tr class:selected={id === selected}>
          <th scope="row">
            <a href={href('data', 'leases', { ...router.params, lease: String(id) })}>
              {t.lease(id)}
            </a>
            {#if owner !== undefined}<p class="eyebrow">{t.owner(owner)}</p>{/if}
          </th>
          <td>
            {#if !contents}<p class="note">{t.noContents}</p>{/if}
            {#each contents?.keys ?? [] as key (key)}<p class="mono">{key}</p>{/each}
            {@render more(contents?.keyCount, contents?.keys)}
            {#each contents?.locks ?? [] as { name, isHeld, holder }, position (position)}
              <p>
                <span class="mono">{name}</span>
                <span class="note">{t.lockUse(isHeld, holder)}</span>
              </p>
            {/each}
            {@render more(contents?.lockCount, contents?.locks)}
          </td>
          <td>
            <TimeLeft until={at + remainingMs} />
            <p class="eyebrow">TTL {duration(ttlMs)}</p>
          </td>
        </tr>
      {/snippet}
    </PagedTable>
  </div>
  <div class="card pane details" data-testid="lease">
    {#key selected}
      {#if selected === null}<p class="note">{t.leasesHint}</p>{:else}<LeasePane
          id={selected}
        />{/if}
    {/key}
  </div>
</div>

<style>
  th,
  td:last-child {
    white-space: nowrap;
  }

  .selected {
    background: var(--inset);
    box-shadow: inset 3px 0 0 var(--ink);
  }

  .details {
    position: sticky;
    top: calc(var(--bar) + var(--space-3));
    grid-row: 1;
    max-height: 50dvh;
    overflow: auto;
  }

  @media (min-width: 60rem) {
    .details {
      grid-column: 2;
    }
  }
</style>
