<script lang="ts">
  import type { Availability } from '../history/cluster/availability.js';
  import type { WhatIf } from '../actions/what-if/what-if.js';

  /** Voters, quorum, tolerance and leader before and after an action. */
  const { whatIf }: { whatIf: WhatIf } = $props();

  const rows = $derived([
    { name: 'Voters', of: ({ voters }: Availability) => voters.join(', ') },
    { name: 'Available voters', of: ({ working }: Availability) => String(working.length) },
    { name: 'Quorum', of: ({ quorum }: Availability) => String(quorum) },
    { name: 'Tolerated failures', of: ({ tolerance }: Availability) => spare(tolerance) },
    { name: 'Leader', of: leaderOf },
  ]);

  function leaderOf({ leader, tolerance }: Availability): string {
    return leader ?? (tolerance < 0 ? 'none' : 'to be elected');
  }

  function spare(tolerance: number): string {
    if (tolerance < 0) return 'no quorum';
    return tolerance === 0 ? 'none' : String(tolerance);
  }
</script>

<table>
  <caption class="hidden-text">
    The cluster before and after
  </caption>
  <thead>
    <tr>
      <td></td>
      <th scope="col">Before</th>
      <th scope="col">After</th>
    </tr>
  </thead>
  <tbody>
    {#each rows as { name, of } (name)}
      {const [before, after] = $derived([of(whatIf.before), of(whatIf.after)])}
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
