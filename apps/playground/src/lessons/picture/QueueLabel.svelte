<script lang="ts">
  import { labelOf, type Point, termStyle } from '@quorate/dashboard/cluster-parts';
  import { useCluster } from '@quorate/dashboard/parts';
  import { isOfOldTerm, type Queue } from './queues.js';

  interface Props {
    queue: Queue;
    lane: readonly [Point, Point];
    /** Without it, the label is only a picture. */
    open: ((id: number) => void) | undefined;
  }

  /** Names the newest message in one direction of a link, and counts the others. */
  const { queue, lane, open }: Props = $props();
  const cluster = useCluster();

  const { newest, count } = $derived(queue);
  const { id, from, to, message } = $derived(newest);
  const text = $derived(labelOf(message, true));
  /** The name begins with the visible text, by which a user of voice control selects the label. */
  const more = $derived(count > 1 ? ` +${count - 1} more,` : '');
  const name = $derived(`${text}${more} from ${from} to ${to}, term ${message.term}`);
</script>

<svelte:element
  this={open ? 'button' : 'span'}
  role={open ? 'button' : 'img'}
  class={['queue', { old: isOfOldTerm(newest, cluster.view.nodes) }]}
  style:--term={termStyle(message.term)}
  data-testid="queue"
  aria-label={name}
  title={name}
  onclick={() => open?.(id)}
>
  {text}
  {#if count > 1}<small>+{count - 1}</small>{/if}
  <i style:rotate="{Math.atan2(lane[1].y - lane[0].y, lane[1].x - lane[0].x)}rad"></i>
</svelte:element>

<style>
  .queue {
    display: flex;
    align-items: center;
    gap: 3px;
    padding: 2px 4px 2px 7px;
    border: 1.5px solid var(--term);
    border-radius: 1em;
    background: color-mix(in oklab, var(--term) 14%, var(--surface));
    color: var(--ink);
    font-size: 11px;
    font-weight: 600;
    line-height: 14px;
    white-space: nowrap;
    pointer-events: auto;
  }

  button {
    cursor: pointer;
  }

  .old {
    border: 1.5px dashed var(--control-line);
    background: var(--surface);
    color: var(--ink-soft);
    font-weight: 400;
  }

  small {
    color: var(--ink-soft);
    font-size: inherit;
    font-weight: 400;
  }

  i {
    width: 12px;
    height: 10px;
    background: currentColor;
    clip-path: polygon(0 40%, 45% 40%, 45% 5%, 100% 50%, 45% 95%, 45% 60%, 0 60%);
  }
</style>
