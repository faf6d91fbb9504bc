<script lang="ts">
  import type { Availability } from '../history/cluster/availability.js';
  import type { WhatIf } from '../actions/what-if/what-if.js';
  import { useI18n } from '../state/context.js';

  /** Voters, quorum, tolerance and leader before and after an action. */
  const { whatIf }: { whatIf: WhatIf } = $props();

  const i18n = useI18n();
  const words = $derived(i18n.t.impact.table);
  const rows = $derived([
    { name: words.voters, of: ({ voters }: Availability) => voters.join(', ') },
    { name: words.working, of: ({ working }: Availability) => String(working.length) },
    { name: words.quorum, of: ({ quorum }: Availability) => String(quorum) },
    { name: words.tolerance, of: ({ tolerance }: Availability) => spare(tolerance) },
    { name: words.leader, of: leaderOf },
  ]);

  function leaderOf({ leader, tolerance }: Availability): string {
    return leader ?? (tolerance < 0 ? words.noLeader : words.elected);
  }

  function spare(tolerance: number): string {
    if (tolerance < 0) return words.noQuorum;
    return tolerance === 0 ? words.noFailures : String(tolerance);
  }
</script>

<table>
  <caption class="hidden-text">{words.caption}</caption>
  <thead>
    <tr>
      <td></td>
      <th scope="col">{words.before}</th>
      <th scope="col">{words.after}</th>
    </tr>
  </thead>
  <tbody>
    {#each rows as { name, of } (name)}
      {@const [before, after] = [of(whatIf.before), of(whatIf.after)]}
      <tr class={{ changed: before !== after }}>
        <th scope="row">{name}</th>
        <td>{before}</td>
        <td>{after}</td>
      </tr>
    {/each}
  </tbody>
</table>

<style>
  th,
  td {
    padding: 0.25rem 0.5rem;
    text-align: left;
    font-weight: 400;
  }

  thead th,
  tbody th {
    color: var(--ink-soft);
  }

  tbody tr {
    border-top: 1px solid var(--line);
  }

  .changed td:last-child {
    background: var(--warn-wash);
    font-weight: 600;
  }
</style>
