<script lang="ts">
  import { clock, integer } from '../../../text/notation.js';
  import { say } from '../../../text/phrases.js';
  import { useCluster, useRouter } from '../../../state/context.js';
  import { href } from '../../../state/route.js';
  import { statementOf } from '../logic/feed.js';
  import { type FeedLine, turningPoints } from '../logic/fold.js';
  import { inspectionOf } from '../logic/inspection.js';
  import TimeLink from '../TimeLink.svelte';
  import { eventWords } from '../words.js';

  interface Props {
    line: FeedLine;
    /** Whether it is the cause of the present trouble. It then stays in sight. */
    isCause: boolean;
    /** Whether to leave out the milliseconds. */
    short: boolean;
  }
  const { line, isCause, short }: Props = $props();

  const cluster = useCluster();
  const router = useRouter();

  const { kind } = $derived(line.content);
  const sentence = $derived(say(eventWords.sentences, statementOf(line)));
  const times = $derived(Math.max(...line.counts.values()));
  const inspection = $derived(inspectionOf(cluster.history, line));
</script>

<li data-event={kind} class={{ cause: isCause, major: turningPoints.has(kind) }}>
  <p lang={kind === 'logged' ? 'en' : undefined}>
    {#if inspection}
      <a href={href(router.page, router.item, { ...router.params, ...inspection })}>{sentence}</a>
    {:else}
      {sentence}
    {/if}
    {#if times > 1}
      <b title="{integer(times)} times, last at {clock(line.lastAt)}">×{integer(times)}</b>
    {/if}
  </p>
  <TimeLink t={line.t} {short} />
</li>

<style>
  li {
    display: grid;
    grid-template-columns: minmax(0, 1fr) max-content;
    gap: var(--space-3);
    align-items: baseline;
    padding: 0.125rem var(--space-4);
    color: var(--ink-soft);
  }

  p {
    padding-bottom: 0.125rem;
    overflow-wrap: anywhere;
  }

  a {
    color: inherit;
  }

  a:not(:hover) {
    text-decoration: none;
  }

  b {
    padding: 0 0.375rem;
    border: 1px solid var(--line);
    border-radius: 1rem;
    font-size: var(--text-s);
    white-space: nowrap;
  }

  .major p {
    color: var(--ink);
    font-weight: 600;
  }

  .cause {
    position: sticky;
    bottom: calc(-1 * var(--space-2));
    background: var(--warn-wash);
    box-shadow: inset 3px 0 var(--warn);
  }
</style>
