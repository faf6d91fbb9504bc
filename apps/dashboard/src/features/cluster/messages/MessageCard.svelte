<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { Flight } from '../../../history/flights/flight.js';
  import Icon from '../../../ui/Icon.svelte';
  import { inPaperWords } from './message-fields.js';

  interface Props {
    flight: Pick<Flight, 'from' | 'to' | 'message'>;
    onclose: () => void;
    /** The last row: what has become of the message, or buttons that act on it. */
    children: Snippet;
  }

  const { flight, onclose, children }: Props = $props();

  const { name, fields } = $derived(inPaperWords(flight.message));

  /** Takes the focus, and returns it to the button that opened the card. */
  function focused(card: HTMLElement): () => void {
    const before = document.activeElement;
    card.focus({ preventScroll: true });
    return () => before instanceof HTMLElement && before.focus({ preventScroll: true });
  }
</script>

<svelte:document onkeydown={({ key }) => key === 'Escape' && onclose()} />

<div class="card" role="dialog" tabindex="-1" aria-labelledby="message-name" {@attach focused}>
  <div class="row">
    <h2 id="message-name">{name} <span>{flight.from} → {flight.to}</span></h2>
    <button type="button" class="button icon" aria-label="Close" onclick={onclose}>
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
  <p class="row">{@render children()}</p>
</div>

<style>
  .card {
    position: fixed;
    right: var(--space-1);
    bottom: calc(var(--foot) + var(--space-1));
    z-index: 2;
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
