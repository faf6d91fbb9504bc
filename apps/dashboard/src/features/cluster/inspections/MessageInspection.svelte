<script lang="ts">
  import { isReply } from '../../../history/flights/message-kind.js';
  import { flightTime } from '../../../history/flights/flight.js';
  import { href } from '../../../state/route.js';
  import { clock, integer } from '../../../text/notation.js';
  import { useCluster, usePlayhead, useRouter } from '../../../state/context.js';
  import Facts from './Facts.svelte';
  import MessageShape from '../ring/MessageShape.svelte';
  import { outcomeInWords, messageInWords } from './message-words.js';

  /** A message with all its fields. `subject` is the key of its flight. */
  const { subject }: { subject: string } = $props();

  const cluster = useCluster();
  const playhead = usePlayhead();
  const router = useRouter();
  const flight = $derived(cluster.history.flights.find(subject));
  const answer = $derived(flight && cluster.history.flights.answerTo(flight));
  const took = $derived(flight && flightTime(flight));
  /** Fields that every message has are listed above. */
  const fields = $derived(
    Object.entries(flight?.message ?? {}).filter(([name]) => !['type', 'entries'].includes(name)),
  );
  const other = (key: string) => href(router.page, router.item, { ...router.params, message: key });

  /** Just before the message was sent, so that its whole way is visible. */
  function show(at: number): void {
    playhead.pause();
    playhead.seek(at - 0.05);
    playhead.speed = 1 / 1_000;
    router.go('cluster', null, { message: subject });
  }
</script>

{#if flight}
  {@const { message, entries } = { message: flight.message, entries: flight.message.entries }}
  <p class="head">
    <MessageShape kind={flight.kind} reply={isReply(message)} />
    <b>{messageInWords(message)}</b>
    {flight.from} → {flight.to}
  </p>
  <Facts>
    <dt>Sent</dt>
    <dd class="mono">{flight.sentAt === null ? 'not traced' : clock(flight.sentAt)}</dd>
    <dt>Received</dt>
    <dd class="mono">{flight.receivedAt === null ? '–' : clock(flight.receivedAt)}</dd>
    <dt>Latency</dt>
    <dd class="mono">{took === null ? '–' : `${took.toFixed(3)} ms`}</dd>
    <dt>Result</dt>
    <dd>{outcomeInWords(flight, playhead.time)}</dd>
    {#if flight.answers}
      <dt>Answers</dt>
      <dd>
        <a href={other(flight.answers.key)}>
          {messageInWords(flight.answers.message)}, {clock(flight.answers.t)}
        </a>
      </dd>
    {/if}
    {#if answer}
      <dt>Answer</dt>
      <dd>
        <a href={other(answer.key)}>{messageInWords(answer.message)}</a>
      </dd>
    {/if}
  </Facts>
  <button type="button" class="button" onclick={() => show(flight.t)}>Go to this moment</button>
  <h3>Fields</h3>
  <Facts>
    <dt class="mono">type</dt>
    <dd class="mono">{message.type}</dd>
    {#if entries}
      <dt class="mono">entries</dt>
      <dd class="mono">
        {integer(entries.from)}…{integer(entries.to)}, {integer(entries.bytes)} bytes
      </dd>
      <dt class="mono">terms</dt>
      <dd class="mono">{entries.terms.join(', ')}</dd>
    {/if}
    {#each fields as [name, value] (name)}
      <dt class="mono">{name}</dt>
      <dd class="mono">{String(value)}</dd>
    {/each}
  </Facts>
{:else}
  <p>This message is no longer in the history of this page.</p>
{/if}

<style>
  .head {
    display: flex;
    align-items: center;
    gap: var(--space-2);
    margin-bottom: var(--space-3);
  }

  h3 {
    margin: var(--space-4) 0 var(--space-2);
    font-size: var(--text-m);
  }
</style>
