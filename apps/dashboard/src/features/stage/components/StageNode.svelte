<script lang="ts">
  import type { NodeView } from '../../../history/cluster/cluster-view.js';
  import { faceOf } from '../../../history/cluster/face.js';
  import type { NodeLog } from '../../../history/logs/node-log.js';
  import type { Ballot } from '../../../history/timeline/ballot.js';
  import type { RingPlace, Side } from '../logic/ring-places.js';
  import { integer } from '../../../i18n/notation.js';
  import { useI18n } from '../../../state/context.js';
  import { termStyle } from '../../../ui/palette.js';
  import NodeDisc from './NodeDisc.svelte';
  import VotePips from './VotePips.svelte';

  interface Props {
    node: NodeView;
    log: NodeLog | null;
    ballot: Ballot | null;
    at: RingPlace;
    radius: number;
    /** Where the rest of the node is shown. */
    href: string;
    selected: boolean;
  }
  const { node, log, ballot, at, radius, href, selected }: Props = $props();

  const i18n = useI18n();
  const face = $derived(faceOf(node));
  const word = $derived(i18n.t.cluster.faces[face.word]);
  const term = $derived(node.status?.term ?? null);
  const t = $derived(i18n.t.stage);

  /** Votes stand between a candidate and its words. */
  const gap = $derived(radius + (ballot ? 34 : 13));
  const anchors: Record<Side, string> = {
    above: 'middle',
    below: 'middle',
    left: 'end',
    right: 'start',
  };
  /** Where the first line of the words stands; the second is below it. */
  const words = $derived(
    {
      above: { x: 0, y: ballot ? -gap - 1 : -gap - 15 },
      below: { x: 0, y: gap + 9 },
      left: { x: -gap, y: -3 },
      right: { x: gap, y: -3 },
    }[at.words],
  );
  /** The term is on the edge of the disc, on the side of the text. On a small disc, it is above the crown. */
  const rim = $derived(
    at.words === 'above' ? Math.min(-radius * 0.97, -radius * 0.52 - 14.5) : radius * 0.97,
  );
</script>

<g transform="translate({at.x} {at.y})" data-node={node.id}>
  <a {href} class={face.shape} aria-current={selected ? 'true' : undefined}>
    <!-- The accessible name of the link: it describes what is drawn. -->
    <title>{t.node(node.id, word, term === null ? t.noTerm : String(term))}</title>
    <g aria-hidden="true">
      <NodeDisc shape={face.shape} {radius} id={node.id} idAt={0.12} />
      {#if term !== null}
        <g class="term" transform="translate(0 {rim})" style:--term={termStyle(term)}>
          <rect x="-15" y="-7.5" width="30" height="15" rx="7.5" />
          <text dy="0.36em">{term}</text>
        </g>
      {/if}
      <text class="word" text-anchor={anchors[at.words]} x={words.x} y={words.y}>{word}</text>
      <!-- During an election, the votes take the place of this line. -->
      {#if log && !ballot}
        <text class="figures" text-anchor={anchors[at.words]} x={words.x} y={words.y + 14}>
          {t.commit}
          {integer(log.commit)}
        </text>
      {/if}
    </g>
  </a>
  {#if ballot}
    <VotePips {ballot} radius={radius + 17} side={at.words} />
  {/if}
</g>

<style>
  a {
    outline: none;
    text-decoration: none;
  }

  a:focus-visible :global(.disc),
  a[aria-current] :global(.disc) {
    stroke: var(--ink);
    stroke-width: 3.5;
    stroke-dasharray: none;
  }

  text {
    fill: var(--ink);
  }

  .term rect {
    fill: var(--surface);
    stroke: var(--term);
    stroke-width: 2;
  }

  .term text {
    font: 600 10px var(--mono);
    text-anchor: middle;
  }

  .word,
  .figures {
    fill: var(--ink-soft);
    stroke: var(--surface);
    stroke-width: 5px;
    font-size: 12px;
    paint-order: stroke;
  }

  .word {
    fill: var(--ink);
    font-weight: 600;
  }

  .figures {
    font-size: 11px;
  }
</style>
