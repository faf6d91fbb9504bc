<script lang="ts">
  import type { LeaseList } from '@quorate/contract';
  import { duration } from '../../../text/notation.js';
  import { useAccess, useRouter } from '../../../state/context.js';
  import { href } from '../../../state/route.js';
  import { visible } from '../../../text/visible.js';
  import { readLeases } from '../state/listings.js';
  import AndMore from './AndMore.svelte';
  import LeasePane from './LeasePane.svelte';
  import PagedTable from './PagedTable.svelte';
  import TimeLeft from './TimeLeft.svelte';

  type Lease = LeaseList['items'][number];

  const access = useAccess();
  const router = useRouter();
  const selected = $derived(Number(router.params.lease) || null);
</script>

<div class="split">
  <div class="card pane">
    <PagedTable
      name="Leases"
      columns={['Lease', 'Keys and locks', 'Expires']}
      read={readLeases}
      idOf={({ id }: Lease) => id}
      empty={
        access.scope ? 'No lease belongs to the name of your token.' : 'No client has a lease.'
      }
    >
      {#snippet row({ id, ttlMs, remainingMs, owner, contents }: Lease, at: number)}
        <tr class={{ selected: id === selected }}>
          <th scope="row">
            <a href={href('data', 'leases', { ...router.params, lease: String(id) })}>Lease {id}</a>
            {#if owner !== undefined}<p class="eyebrow">owned by {owner}</p>{/if}
          </th>
          <td>
            {#each contents?.keys ?? [] as key (key)}<p class="mono">{visible(key)}</p>{/each}
            <AndMore all={contents?.keyCount} shown={contents?.keys} />
            {#each contents?.locks ?? [] as { name, isHeld, holder }, position (position)}
              <p>
                <span class="mono">{visible(name)}</span>
                <span class="note">
                  lock, {isHeld ? 'held' : 'awaited'}{holder && ` by ${holder}`}
                </span>
              </p>
            {/each}
            <AndMore all={contents?.lockCount} shown={contents?.locks} />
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
      {#if selected === null}
        <p class="note">
          A client renews its lease while it runs. When the lease ends, its keys are deleted and its
          locks are released. Select a lease to see all, or to revoke it.
        </p>
      {:else}
        <LeasePane id={selected} />
      {/if}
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
