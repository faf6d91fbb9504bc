<script lang="ts">
  import {
    type ComparedMember,
    compareReplicas,
    type Comparison,
    comparisonSummary,
    differenceAdvice,
    type Member,
  } from '@quorate/contract';
  import { noAddress } from '../../../api/failure.js';
  import { readHash, readStatus } from '../../../api/node-api.js';
  import { useActions, useCluster, useOverlay } from '../../../state/context.js';
  import { list } from '../../../text/phrases.js';
  import Dialog from '../../../ui/Dialog.svelte';
  import { differencePlan } from '../../members/repair-steps.js';
  import { useMembership } from '../../members/membership.svelte.js';
  import { comparisonObstacle } from '../comparison-obstacle.js';

  /** A button that compares the states of all members, and a dialog with the result. */
  const actions = useActions();
  const cluster = useCluster();
  const membership = useMembership();
  const overlay = useOverlay();
  const unavailable = $derived(actions.whyNot('operator'));
  let comparison = $state.raw<Promise<Comparison> | null>(null);

  function compared({ id, incarnation }: Member): ComparedMember {
    const addressFor = (index: number) => {
      const obstacle = comparisonObstacle(id, index, cluster.present);
      if (obstacle !== null) throw new Error(obstacle);
      const address = cluster.addressOf(id);
      if (!address) throw noAddress(id);
      return address;
    };
    return {
      id,
      incarnation,
      appliedIndex: async () => (await readStatus(addressFor(0))).appliedIndex,
      hashAt: async (index) => readHash(addressFor(index), index),
    };
  }

  function compare(): void {
    const sleep = (ms: number) => new Promise<void>((resolve) => setTimeout(resolve, ms));
    comparison = compareReplicas(cluster.present.configuration.members.map(compared), sleep);
  }

  /**
   * The members that share each state. Empty unless all were compared, because the repair depends
   * on that.
   */
  function groupsOf({ members }: Comparison): string[][] {
    if (!members.every((member) => 'hash' in member)) return [];
    const groups = Map.groupBy(members, ({ hash }) => hash);
    return [...groups.values()].map((group) => group.map(({ id }) => id));
  }

  function showRepair(right: string[], index: number): void {
    membership.repair = differencePlan(right, index, cluster);
    comparison = null;
    overlay.show('repair');
  }
</script>

<button
  type="button"
  class="button"
  disabled={unavailable !== null}
  title={unavailable ?? 'Checks that all members have the same state. Changes nothing.'}
  onclick={compare}
>
  Compare replicas
</button>

{#if comparison}
  <Dialog title="Compare replicas" onclose={() => (comparison = null)}>
    <div role="status">
      {#await comparison}
        <p>Each member hashes its state at the same log index…</p>
      {:then result}
        <p class={result.verdict}>{comparisonSummary(result)}</p>
        <table class="rows">
          <thead>
            <tr>
              <th scope="col">Node</th>
              <th scope="col">Hash</th>
            </tr>
          </thead>
          <tbody>
            {#each result.members as member (member.id)}
              <tr>
                <th scope="row" translate="no">{member.id}</th>
                {#if 'hash' in member}
                  <td><code>{member.hash.slice(0, 16)}</code></td>
                {:else}
                  <td class="warning">Not compared: {member.error}</td>
                {/if}
              </tr>
            {/each}
          </tbody>
        </table>
        {#if result.verdict === 'different'}
          {#each differenceAdvice(cluster.hasStore === true) as advice (advice)}
            <p>
              {#each advice.split('`') as part, at (at)}
                {#if at % 2 === 1}<code>{part}</code>{:else}{part}{/if}
              {/each}
            </p>
          {/each}
          <p>
            To repair a lasting difference, compare all members, and choose the right state. It may
            be in the minority.
          </p>
          {#each groupsOf(result) as ids (ids[0])}
            <button type="button" class="button" onclick={() => showRepair(ids, result.index)}>
              Show how to keep the state of {list(ids)}
            </button>
          {/each}
        {/if}
        <button type="button" class="button" onclick={compare}>Compare again</button>
      {/await}
    </div>
  </Dialog>
{/if}

<style>
  div {
    display: grid;
    gap: var(--space-3);
  }

  div button {
    justify-self: start;
  }

  /* A command does not break at its hyphens. */
  code {
    display: inline-block;
  }

  .different {
    color: var(--crit);
    font-weight: 600;
  }

  .inconclusive {
    color: var(--warn);
  }
</style>
