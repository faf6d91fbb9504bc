<script lang="ts">
  import { isReply } from '../../../history/flights/message-kind.js';
  import { clock } from '../../../text/notation.js';
  import { useCluster, useRouter } from '../../../state/context.js';
  import { href } from '../../../state/route.js';
  import { hiddenKinds } from '../hidden-kinds.js';
  import MessageShape from '../ring/MessageShape.svelte';
  import { useWhyNoTrace } from '../why-no-trace.js';
  import { latestFlights } from './latest-flights.js';
  import { outcomeInWords, messageInWords } from './message-words.js';

  /** The latest messages, newest first. `subject` is `all`, or a link as `n1~n2`. */
  const { subject }: { subject: string } = $props();

  const cluster = useCluster();
  const router = useRouter();
  const whyNoTrace = useWhyNoTrace();

  const limit = 50;
  const hidden = $derived(hiddenKinds(router.params));
  const flights = $derived(
    latestFlights(
      cluster.history.flights.all,
      cluster.view.at,
      limit,
      ({ from, to, kind }) =>
        ['all', `${from}~${to}`, `${to}~${from}`].includes(subject) && !(kind && hidden.has(kind)),
    ),
  );

  const hrefWith = (params: Record<string, string>) =>
    href(router.page, router.item, { ...router.params, ...params });
</script>

<ul aria-label="Latest messages">
  {#each flights as flight (flight.key)}
    {@const { key, from, to, kind, message } = flight}
    <li>
      <span class="mono">{clock(flight.t)}</span>
      <a href={hrefWith({ between: `${from}~${to}` })}>{from} → {to}</a>
      <MessageShape {kind} reply={isReply(message)} />
      <a href={hrefWith({ message: key })}>{messageInWords(message)}</a>
      <span class="eyebrow">{outcomeInWords(flight, cluster.view.at)}</span>
    </li>
  {:else}
    <li class="eyebrow">{whyNoTrace() ?? 'No messages.'}</li>
  {/each}
</ul>

<style>
  li {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 var(--space-2);
    border-bottom: 1px solid var(--line);
    font-size: var(--text-s);
    line-height: 1.75rem;
  }

  a {
    color: var(--ink);
  }
</style>
