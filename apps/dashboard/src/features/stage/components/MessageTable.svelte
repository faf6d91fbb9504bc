<script lang="ts">
  import { fateAt, flightTime } from '../../../history/flights/flight.js';
  import { latestFlights } from '../logic/latest-flights.js';
  import { isReply, type MessageKind } from '../../../history/flights/message-kind.js';
  import { href } from '../../../state/route.js';
  import { clock } from '../../../i18n/notation.js';
  import { useI18n, useRouter } from '../../../state/context.js';
  import type { Stage } from '../state/stage.svelte.js';
  import MessageShape from './MessageShape.svelte';
  import { fateInWords, messageInWords } from './message-words.js';
  import StageTable from './StageTable.svelte';

  interface Props {
    stage: Stage;
    /** Kinds of messages that are hidden. */
    hidden: ReadonlySet<MessageKind>;
    /** Rows at most. */
    most: number;
  }
  /** The latest messages, newest first. */
  const { stage, hidden, most }: Props = $props();

  const i18n = useI18n();
  const router = useRouter();
  const t = $derived(i18n.t.stage.table);
  const { at } = $derived(stage.scene.view);
  const flights = $derived(
    latestFlights(
      stage.cluster.history.flights.all,
      at,
      most,
      ({ kind }) => !kind || !hidden.has(kind),
    ),
  );
  const columns = $derived([t.time, t.from, t.to, t.message, t.fate]);
</script>

<StageTable title={t.messages} {columns} caption={t.messagesCaption(most)}>
  {#each flights as flight (flight.key)}
    {@const words = messageInWords(flight.message, i18n.t.stage)}
    <tr>
      <td class="mono">{clock(flight.t)}</td>
      <td>{flight.from}</td>
      <td>{flight.to}</td>
      <td>
        <a class="message" href={href('cluster', null, { ...router.params, message: flight.key })}>
          <MessageShape kind={flight.kind} reply={isReply(flight.message)} />
          {words}
        </a>
      </td>
      <td class={fateAt(flight, at)}>
        {fateInWords(flight, at, i18n.t.stage)}
        {flightTime(flight) === null ? '' : `(${flightTime(flight)?.toFixed(2)} ms)`}
      </td>
    </tr>
  {:else}
    <tr><td colspan="5">{t.none}</td></tr>
  {/each}
</StageTable>

<style>
  a.message {
    display: inline-flex;
    align-items: center;
    gap: var(--space-1);
  }

  .lost,
  .unheard {
    color: var(--crit);
  }
</style>
