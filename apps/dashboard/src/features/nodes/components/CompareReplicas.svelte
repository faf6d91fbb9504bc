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
  import { useActions, useCluster } from '../../../state/context.js';
  import Dialog from '../../../ui/Dialog.svelte';

  /** A button that compares the states of all members, and a dialog with the result. */
  const actions = useActions();
  const cluster = useCluster();
  const unavailable = $derived(actions.whyNot('operator'));
  let comparison = $state.raw<Promise<Comparison> | null>(null);

  function compared({ id, incarnation }: Member): ComparedMember {
    const address = cluster.addressOf(id);
    const fail = () => Promise.reject(noAddress(id));
    return {
      id,
      incarnation,
      appliedIndex: async () => (await (address ? readStatus(address) : fail())).appliedIndex,
      hashAt: (index) => (address ? readHash(address, index) : fail()),
    };
  }

  function compare(): void {
    const sleep = (ms: number) => new Promise<void>((resolve) => setTimeout(resolve, ms));
    comparison = compareReplicas(cluster.present.configuration.members.map(compared), sleep);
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
        {/if}
      {/await}
    </div>
  </Dialog>
{/if}

<style>
  div {
    display: grid;
    gap: var(--space-3);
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
