<script lang="ts">
  import { type Flight, flightTime, outcomeAt } from '../../../history/flights/flight.js';
  import { useCluster, useRouter } from '../../../state/context.js';
  import MessageCard from './MessageCard.svelte';

  /** The card of a message from the history, with what has become of it. */
  const { key }: { key: string } = $props();

  const cluster = useCluster();
  const router = useRouter();

  const flight = $derived(cluster.history.flights.find(key));

  function outcomeOf(flight: Flight): string {
    const ms = flightTime(flight);
    return {
      flying: 'It is in flight.',
      arrived: ms === null ? 'It has arrived.' : `It arrived after ${ms.toFixed(2)} ms.`,
      lost: `It was lost: ${flight.loss?.reason}.`,
      unreported: 'No node has reported its arrival.',
    }[outcomeAt(flight, cluster.view.at)];
  }
</script>

{#if flight}
  <MessageCard {flight} onclose={() => router.set({ message: null })}>
    {outcomeOf(flight)}
  </MessageCard>
{/if}
