<script lang="ts">
  import { latestFlights } from './logic/latest-flights.js';
  import { href } from '../../state/route.js';
  import { linkOf, trafficAt } from './logic/traffic.js';
  import { clock } from '../../i18n/notation.js';
  import { useCluster, useI18n, useRouter } from '../../state/context.js';
  import { fateInWords, messageInWords } from './components/message-words.js';

  /** The link between two nodes. `subject` names them, as `n1~n2`. */
  const { subject }: { subject: string } = $props();

  const cluster = useCluster();
  const i18n = useI18n();
  const router = useRouter();
  const t = $derived(i18n.t.stage);
  const latest = 12;
  const [one, other] = $derived(subject.split('~') as [string, string | undefined]);
  const ways = $derived([
    { from: one, to: other ?? '' },
    { from: other ?? '', to: one },
  ]);
  const traffic = $derived(trafficAt(cluster.history, cluster.view.at));
  const flights = $derived(
    latestFlights(cluster.history.flights.all, cluster.view.at, latest, ({ from, to }) =>
      ways.some((way) => way.from === from && way.to === to),
    ),
  );
</script>

{#each ways as { from, to } (from)}
  <p class="way">
    {t.inspect.way(from, to, Math.round(traffic.get(linkOf(from, to))?.rate ?? 0))}
    <a class="button" href={href('cluster', null, { link: linkOf(from, to), effect: 'cut' })}>
      {t.inspect.faults}
    </a>
  </p>
{/each}
<h3>{t.inspect.latest}</h3>
<ul>
  {#each flights as flight (flight.key)}
    <li>
      <span class="mono">{clock(flight.t)}</span>
      <a href={href(router.page, router.item, { ...router.params, message: flight.key })}>
        {flight.from} → {flight.to} · {messageInWords(flight.message, t)}
      </a>
      <span class="eyebrow">{fateInWords(flight, cluster.view.at, t)}</span>
    </li>
  {:else}
    <li class="eyebrow">{t.inspect.quiet}</li>
  {/each}
</ul>

<style>
  .way {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: space-between;
    gap: var(--space-2);
    margin-bottom: var(--space-2);
  }

  h3 {
    margin-bottom: var(--space-2);
    font-size: var(--text-m);
  }

  li {
    padding: 0.1875rem 0;
    border-bottom: 1px solid var(--line);
    font-size: var(--text-s);
  }

  li a {
    display: inline-block;
    min-height: 1.5rem;
    color: var(--ink);
    line-height: 1.5rem;
  }
</style>
