<script lang="ts">
  import { MessageCard } from '@quorate/dashboard/cluster-parts';
  import type { MessageInFlight } from '@quorate/dashboard/embedding';
  import { onMount } from 'svelte';
  import { usePlayground } from '../page/context.js';

  /** The card of a message that was clicked. Time is stopped meanwhile. */
  const { flight }: { flight: MessageInFlight } = $props();

  const playground = usePlayground();
  const wasRunning = !playground.isPaused;

  onMount(() => playground.setSpeed(0));

  function close(): void {
    if (wasRunning) playground.setSpeed(playground.speed);
    playground.simulation?.openMessage(null);
  }

  function drop(): void {
    playground.simulation?.dropMessage(flight.id);
    close();
  }
</script>

<MessageCard {flight} onclose={close}>
  {#if flight.lostAt === null}
    <button type="button" class="button" onclick={drop}>Drop</button>
    {#if playground.page}That interrupts the lesson.{/if}
  {:else}
    This message is lost.
  {/if}
</MessageCard>
