<script lang="ts">
  import { isReply } from '../../../history/flights/message-kind.js';
  import { flightTime } from '../../../history/flights/flight.js';
  import { href } from '../../../state/route.js';
  import { clock } from '../../../i18n/notation.js';
  import { useCluster, useI18n, usePlayhead, useRouter } from '../../../state/context.js';
  import Facts from './Facts.svelte';
  import MessageShape from '../ring/MessageShape.svelte';
  import { outcomeInWords, messageInWords } from './message-words.js';

  /** A message with all its fields. `subject` is the key of its flight. */
  const { subject }: { subject: string } = $props();

  const cluster = useCluster();
  const i18n = useI18n();
  const playhead = usePlayhead();
  const router = useRouter();
  const t = $derived(i18n.t.inspections.message);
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
    <b>{messageInWords(message, i18n.t.clusterPage)}</b>
    {flight.from} → {flight.to}
  </p>
  <Facts>
    <dt>{t.sent}</dt>
    <dd class="mono">{flight.sentAt === null ? t.unwatched : clock(flight.sentAt)}</dd>
    <dt>{t.received}</dt>
    <dd class="mono">{flight.receivedAt === null ? '–' : clock(flight.receivedAt)}</dd>
    <dt>{t.took}</dt>
    <dd class="mono">{took === null ? '–' : `${took.toFixed(3)} ms`}</dd>
    <dt>{t.outcome}</dt>
    <dd>{outcomeInWords(flight, playhead.time, i18n.t.inspections)}</dd>
    {#if flight.answers}
      <dt>{t.answers}</dt>
      <dd>
        <a href={other(flight.answers.key)}>
          {messageInWords(flight.answers.message, i18n.t.clusterPage)}, {clock(flight.answers.t)}
        </a>
      </dd>
    {/if}
    {#if answer}
      <dt>{t.answer}</dt>
      <dd>
        <a href={other(answer.key)}>{messageInWords(answer.message, i18n.t.clusterPage)}</a>
      </dd>
    {/if}
  </Facts>
  <button type="button" class="button" onclick={() => show(flight.t)}>{t.show}</button>
  <h3>{t.fields}</h3>
  <Facts>
    <dt class="mono">type</dt>
    <dd class="mono">{message.type}</dd>
    {#if entries}
      <dt class="mono">entries</dt>
      <dd class="mono">{t.entries(entries.from, entries.to, entries.bytes)}</dd>
      <dt class="mono">terms</dt>
      <dd class="mono">{entries.terms.join(', ')}</dd>
    {/if}
    {#each fields as [name, value] (name)}
      <dt class="mono">{name}</dt>
      <dd class="mono">{String(value)}</dd>
    {/each}
  </Facts>
{:else}
  <p>{t.gone}</p>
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
