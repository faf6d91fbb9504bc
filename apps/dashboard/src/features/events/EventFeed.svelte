<script lang="ts">
  import { elementIds } from '../../actions/element-ids.js';
  import { type EventLine, eventLines } from './logic/event-lines.js';
  import { clock } from '../../i18n/notation.js';
  import { useCluster, useI18n } from '../../state/context.js';
  import Filter from '../../ui/Filter.svelte';
  import ScrollingList from '../../ui/ScrollingList.svelte';

  /** The events of one node, or of the nodes that the user selects. */
  const { of = null }: { of?: string | null } = $props();

  const cluster = useCluster();
  const i18n = useI18n();
  const words = $derived(i18n.t.events);
  /** Lines shown at most, and events that they are made from. */
  const most = 100;
  const read = 300;
  /** Events that change the role of a node. */
  const weighty = new Set([
    'election-won',
    'stepped-down',
    'election-started',
    'storage-fault',
    'started',
    'stopping',
  ]);

  let chosen = $state.raw<readonly string[] | null>(null);
  let withDetails = $state(false);
  let held = $state.raw<EventLine[] | null>(null);

  const latest = $derived(
    eventLines(cluster.latestEvents(read, of === null ? chosen : [of]), { withDetails, most }),
  );
  const lines = $derived(held ?? latest);
  const newer = $derived(held === null ? 0 : newSince(held[0]?.key, latest));
  const newerSaid = $derived(newer === most ? `${most}+` : String(newer));

  function newSince(key: string | undefined, lines: readonly EventLine[]): number {
    const at = lines.findIndex((line) => line.key === key);
    return at < 0 ? lines.length : at;
  }

  /** With the number of reports if one node repeats it. */
  function textOf({ nodes, text, times }: Extract<EventLine, { kind: 'event' }>): string {
    return nodes.length === 1 && times > 1 ? `${text} ×${times}` : text;
  }

  function choose(names: string | null): void {
    chosen = names?.split(',') ?? null;
    held = null;
  }
</script>

<section class="card" aria-labelledby="events-title">
  <header>
    <h2 id="events-title">{words.title}</h2>
    <label>
      <input type="checkbox" bind:checked={withDetails} onchange={() => (held = null)} />
      {words.details}
    </label>
    <button
      type="button"
      class="button"
      aria-pressed={held !== null}
      onclick={() => (held = held ? null : latest)}
    >
      {held === null ? words.hold : newer === 0 ? words.follow : words.followNew(newerSaid)}
    </button>
    {#if of === null}
      <div class="filter">
        <Filter
          label={words.of}
          options={cluster.view.nodes.map(({ id }) => id)}
          {chosen}
          {choose}
        />
      </div>
    {/if}
  </header>
  <ScrollingList id={elementIds.events} height="24rem" aria-label={words.list} aria-live="off">
    {#each lines as line (line.key)}
      {#if line.kind === 'event'}
        <li
          data-node-event={line.nodes.join(' ')}
          data-type={line.type}
          class={{ weighty: weighty.has(line.type) }}
        >
          <time class="mono">{clock(line.t)}</time>
          <b title={line.nodes.join(', ')}>
            {line.nodes.length === 1 ? line.nodes[0] : words.nodes(line.nodes.length)}
          </b>
          <span lang="en">{textOf(line)}</span>
        </li>
      {:else}
        <li class="gap" data-node-event={line.node} data-type="gap">
          <b>{line.node}</b>
          <span>{words.missing(line.missing)}</span>
        </li>
      {/if}
    {:else}
      <li class="none">{words.none}</li>
    {/each}
  </ScrollingList>
</section>

<style>
  section {
    display: flex;
    flex-direction: column;
    min-height: 0;
  }

  header {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: space-between;
    gap: var(--space-2);
    padding: var(--space-3) var(--space-4);
    border-bottom: 1px solid var(--line);
  }

  h2 {
    margin-right: auto;
  }

  label {
    display: inline-flex;
    align-items: center;
    gap: var(--space-1);
    min-height: 1.5rem;
    color: var(--ink-soft);
    font-size: var(--text-s);
  }

  .filter {
    width: 100%;
  }

  li {
    display: grid;
    grid-template-columns: max-content 3.75rem 1fr;
    gap: var(--space-2);
    padding: 0.1875rem var(--space-4);
    color: var(--ink-soft);
    font-size: var(--text-s);
    line-height: 1.4;
    contain: layout;
  }

  li span {
    overflow-wrap: anywhere;
  }

  time {
    color: var(--ink-faint);
    font-size: 0.6875rem;
    line-height: 1.5;
  }

  b {
    font-weight: 600;
  }

  .weighty span {
    color: var(--ink);
    font-weight: 600;
  }

  .gap {
    grid-template-columns: max-content 1fr;
    color: var(--warn);
  }

  .none {
    display: block;
    color: var(--ink-faint);
  }
</style>
