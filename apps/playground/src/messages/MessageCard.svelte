<script lang="ts">
  import type { MessageInFlight } from '@quorate/dashboard/embedding';
  import { Icon } from '@quorate/dashboard/parts';
  import { untrack } from 'svelte';
  import { usePlayground } from '../page/context.js';
  import { inPaperWords } from './message-fields.js';

  /** The fields of a message that was clicked. Time is paused meanwhile. */
  const { flight }: { flight: MessageInFlight } = $props();

  const playground = usePlayground();

  const words = {
    drop: 'Drop',
    lost: 'This message is lost.',
    interrupts: 'That interrupts the lesson.',
  };

  const { name, fields } = $derived(inPaperWords(flight.message));

  let wasRunning = false;

  function stopTime(card: HTMLElement): void {
    wasRunning = untrack(() => !playground.isPaused);
    playground.setSpeed(0);
    card.focus({ preventScroll: true });
  }

  function close(): void {
    if (wasRunning) playground.setSpeed(playground.speed);
    playground.simulation?.openMessage(null);
  }

  function drop(): void {
    playground.simulation?.dropMessage(flight.id);
    close();
  }
</script>

<svelte:document onkeydown={({ key }) => key === 'Escape' && close()} />

<div class="card" role="dialog" tabindex="-1" aria-labelledby="message-name" {@attach stopTime}>
  <div class="row">
    <h2 id="message-name">{name} <span>{flight.from} → {flight.to}</span></h2>
    <button type="button" class="button icon" aria-label="Close" onclick={close}>
      <Icon name="close" />
    </button>
  </div>
  <table>
    <tbody>
      {#each fields as { name, value, meaning } (name)}
        <tr>
          <th scope="row" class="mono">{name}</th>
          <td class="mono value">{value}</td>
          <td>{meaning}</td>
        </tr>
      {/each}
    </tbody>
  </table>
  <p class="row">
    {#if flight.lostAt === null}
      <button type="button" class="button" onclick={drop}>{words.drop}</button>
      {#if playground.page}{words.interrupts}{/if}
    {:else}
      {words.lost}
    {/if}
  </p>
</div>

<style>
  .card {
    position: fixed;
    right: var(--space-1);
    bottom: calc(var(--foot) + var(--space-1));
    display: grid;
    gap: var(--space-2);
    width: min(26rem, 100vw - 2 * var(--space-1));
    padding: var(--space-3);
    border-color: var(--control-line);
    box-shadow: var(--shadow);
    outline: none;
  }

  /* On a phone, a lesson's logs stay in sight, to be compared with the fields. */
  @media (width <= 47rem) {
    :global(:root:has(.lesson-page.logs)) .card {
      top: var(--space-1);
      bottom: auto;
    }
  }

  @media (width > 47rem) {
    .card {
      right: var(--space-5);
      bottom: calc(var(--foot) + var(--space-4));
    }
  }

  .row {
    display: flex;
    align-items: center;
    gap: var(--space-2);
  }

  h2 {
    margin-right: auto;
  }

  span {
    font-weight: 400;
    white-space: nowrap;
  }

  th,
  td {
    padding: 0.125rem var(--space-2) 0.125rem 0;
    color: var(--ink-soft);
    font-weight: 400;
    text-align: left;
    vertical-align: baseline;
  }

  .value {
    color: var(--ink);
    font-weight: 600;
    white-space: nowrap;
  }
</style>
