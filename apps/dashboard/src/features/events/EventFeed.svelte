<script lang="ts">
  import { isRecorded } from '../../history/timeline/failovers.js';
  import { useAccess, useCluster, usePlayhead, useRouter } from '../../state/context.js';
  import { href } from '../../state/route.js';
  import { clock } from '../../text/notation.js';
  import Icon from '../../ui/Icon.svelte';
  import { replayAction } from '../replay/replay-action.js';
  import { feedOf, isOfWrites, maxLines } from './logic/feed.js';
  import { shownAt } from './logic/shown-at.js';

  /** What has happened up to the playhead: one line for each event, newest first. */
  const access = useAccess();
  const cluster = useCluster();
  const playhead = usePlayhead();
  const router = useRouter();

  let height = $state(0);
  let hasAllWrites = $state(false);
  /** The key of the line whose whole message is shown. */
  let unfolded = $state<string | null>(null);

  const until = $derived(playhead.isLive ? Infinity : cluster.view.at);
  // A scoped token gets no trace, but the history still has what an earlier token has received.
  const lines = $derived(feedOf(cluster.history, until, { withStore: access.scope === null }));
  const writes = $derived(lines.filter(isOfWrites));
  /** These would move the events of the cluster out of sight. A line of writes is up to 90 px high. */
  const olderWrites = $derived(writes.slice(Math.max(1, Math.floor(height / 90) - 1)));
  const shown = $derived(lines.filter((line) => hasAllWrites || !olderWrites.includes(line)));
  const openedAt = $derived(cluster.bounds.from);
  const second = (t: number) => clock(t).slice(0, 8);

  /** The first sentence of a long message, or its first words if that sentence is long too. */
  function gistOf(text: string): string {
    const [first = text] = text.length > 120 ? text.split(/(?<=\.) /) : [];
    return first.length > 160 ? `${first.slice(0, 120).replace(/ \S*$/, '')} …` : first;
  }
</script>

<section class="card" aria-labelledby="events-title" bind:clientHeight={height}>
  <header>
    <h2 id="events-title">Events</h2>
    {#if olderWrites.length > 0}
      <button type="button" class="button" onclick={() => (hasAllWrites = !hasAllWrites)}>
        {hasAllWrites ? 'Fewer' : 'More'} writes
      </button>
    {/if}
  </header>
  <!-- Only an element that takes the focus can be scrolled by keyboard. -->
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <ol tabindex="0" aria-labelledby="events-title">
    {#each shown as line (line.key)}
      {const { kind, text, since, t, failover } = $derived(line)}
      <li data-event={kind}>
        {const gist = $derived(kind === 'logged' ? gistOf(text) : text)}
        {const isOpen = $derived(unfolded === line.key)}
        <p>
          {isOpen ? text : gist}
          {#if gist !== text}
            <button
              type="button"
              class="button small"
              aria-expanded={isOpen}
              onclick={() => (unfolded = isOpen ? null : line.key)}
            >
              {isOpen ? 'Less' : 'More'}
            </button>
          {/if}
          {#if t - since >= 1_000}<span class="eyebrow">(first at {second(since)})</span>{/if}
          {#if failover && isRecorded(cluster.history, failover)}
            {const { name, run } = $derived(replayAction(cluster, router, failover))}
            <button
              type="button"
              class="button small"
              aria-label="{name} of term {failover.term}"
              onclick={run}
            >
              <Icon name="play" size={10} />Replay
            </button>
          {:else if failover?.lastLeader}
            <span class="eyebrow">(messages not recorded)</span>
          {/if}
        </p>
        {#if t < openedAt}
          <span class="eyebrow" title="Before this page was opened">{second(t)}</span>
        {:else}
          {const at = $derived(shownAt(cluster.history, line))}
          <a
            class="eyebrow"
            href={href('cluster', null, { ...router.params, t: String(at) })}
            title="Show the cluster at {clock(at)}"
          >
            {second(t)}
          </a>
        {/if}
      </li>
    {:else}
      <li class="eyebrow">No events yet.</li>
    {/each}
    {#if shown.length >= maxLines}
      <li class="eyebrow">For older events, click an earlier time.</li>
    {/if}
  </ol>
</section>

<style>
  section {
    display: flex;
    flex-direction: column;
    min-height: 0;
    overflow: hidden;
  }

  header {
    display: flex;
    justify-content: space-between;
    padding: var(--space-2) var(--space-4);
    border-bottom: 1px solid var(--line);
  }

  button {
    min-height: 1.5rem;
    margin-block: -2px;
  }

  .small {
    padding-inline: var(--space-1);
  }

  ol {
    flex: 1 1 24rem;
    padding: var(--space-2) 0;
    overflow-y: auto;
    overscroll-behavior: contain;
    outline-offset: -2px;
  }

  li {
    display: grid;
    grid-template-columns: minmax(0, 1fr) max-content;
    gap: var(--space-3);
    align-items: baseline;
    padding: 0.1875rem var(--space-4);
    overflow-wrap: anywhere;
  }

  [data-event='store'],
  [data-event='snapshot'] {
    color: var(--ink-soft);
  }

  span {
    white-space: nowrap;
  }

  li > .eyebrow {
    line-height: 1.5rem;
    text-decoration-color: var(--line);
    text-underline-offset: 0.2em;
  }
</style>
