<script lang="ts">
  import type { LinkView } from '../../../history/faults/reachability.js';
  import { paired, type LinkDirection } from '../../../history/faults/link-directions.js';
  import { href } from '../../../state/route.js';
  import { dividerBetween, type Layout } from './layout.js';

  interface Props {
    layout: Layout;
    links: readonly LinkView[];
    /** The links of a fault that is not applied yet. */
    planned: readonly LinkDirection[];
    /** Whether a click on a link opens the link editor. */
    areEditable: boolean;
  }

  /** One line for each pair of members. The divider of a partition replaces the lines that would cross it. */
  const { layout, links, planned, areEditable }: Props = $props();

  const { divider, nodes, height } = $derived(layout);
  const pairs = $derived(
    paired(links).flatMap(({ from, to }) => {
      const [a, b] = [nodes.get(from), nodes.get(to)];
      if (!a || !b || dividerBetween(layout, from, to) !== null) return [];
      const joins = (link: LinkDirection) =>
        [link.from, link.to].every((id) => id === from || id === to);
      const state = links.find((link) => joins(link) && link.state !== 'up')?.state ?? 'up';
      return {
        key: `${from}~${to}`,
        from,
        to,
        state,
        isPlanned: planned.some(joins),
        path: `M${a.x} ${a.y} ${b.x} ${b.y}`,
      };
    }),
  );
</script>

{#each pairs as { key, from, to, state, isPlanned, path } (key)}
  {const editor = $derived(href('cluster', null, { link: `${from}>${to}`, effect: 'cut' }))}
  <!-- Not in the Tab order, because seven nodes have 21 links. The editor itself can choose each of them. -->
  <a href={areEditable ? editor : undefined} tabindex={areEditable ? -1 : undefined}>
    <title>Link between {from} and {to}: {state}</title>
    <path class="target" d={path} />
    <path class={['line', state, { planned: isPlanned }]} d={path} />
  </a>
{/each}
{#if divider !== null}
  <path
    class={['divider', { planned: planned.length > 0 }]}
    data-testid="divider"
    d="M{divider} 12V{height - 12}"
  />
{/if}

<style>
  .target {
    stroke: transparent;
    stroke-width: 10;
  }

  .line {
    stroke: var(--link, var(--line));
  }

  .down {
    stroke-dasharray: 2 5;
  }

  .delayed,
  .lossy,
  .flapping,
  .cut {
    stroke: var(--warn);
    stroke-width: 1.5;
    stroke-dasharray: 5 5;
  }

  .disconnected {
    stroke: var(--control-line);
    stroke-dasharray: 2 5;
  }

  .cut,
  .divider {
    stroke: var(--crit);
    stroke-width: 2;
    stroke-linecap: round;
  }

  .planned {
    stroke: var(--ink);
    stroke-width: 2;
    stroke-dasharray: 6 7;
  }

  a[href]:hover .line {
    stroke: var(--ink);
  }
</style>
