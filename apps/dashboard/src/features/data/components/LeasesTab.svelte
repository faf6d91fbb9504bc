<script lang="ts">
  import { LeaseList, type LeaseSummary } from '@quorate/contract';
  import { duration } from '../../../i18n/notation.js';
  import { useI18n, useRouter } from '../../../state/context.js';
  import { href } from '../../../state/route.js';
  import { readJson, type Source } from '../state/kv-api.js';
  import LeasePane from './LeasePane.svelte';
  import PagedTable from './PagedTable.svelte';
  import TimeLeft from './TimeLeft.svelte';

  const router = useRouter();
  const i18n = useI18n();
  const t = $derived(i18n.t.data);
  const selected = $derived(Number(router.params.lease) || null);
</script>

<div class="split">
  <div class="card pane">
    <PagedTable
      name={t.tabs.leases}
      columns={[t.leaseColumn, t.ttl, t.expires]}
      read={(source: Source, after: string) => readJson(source, '/leases', LeaseList, { after })}
      idOf={({ id }: LeaseSummary) => id}
      empty={t.noLeases}
    >
      {#snippet row({ id, ttlMs, remainingMs }: LeaseSummary, at: number)}
        <tr class:selected={id === selected}>
          <th scope="row">
            <a href={href('data', 'leases', { ...router.params, lease: String(id) })}>
              {t.lease(id)}
            </a>
          </th>
          <td>{duration(ttlMs)}</td>
          <td><TimeLeft until={at + remainingMs} /></td>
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
  .split {
    display: grid;
    align-items: start;
    gap: var(--space-3);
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
    .split {
      grid-template-columns: 2fr 3fr;
    }

    .details {
      grid-column: 2;
    }
  }
</style>
