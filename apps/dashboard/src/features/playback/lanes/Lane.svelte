<script lang="ts">
  import { termStyle } from '../../../ui/palette.js';
  import { downSpans } from '../../../history/timeline/process-events.js';
  import type { Timeline } from '../../../history/timeline/timeline.js';
  import { duration } from '../../../text/notation.js';
  import { faultInWords } from '../components/describe-moment.js';
  import { type Mark, markInWords, signs } from '../marks.js';
  import type { Scale } from '../components/scale.js';

  interface Props {
    node: string;
    timeline: Timeline;
    marks: readonly Mark[];
    scale: Scale;
  }
  /** One node's terms as leader, its faults, the times when it was down, and its events. */
  const { node, timeline, marks, scale }: Props = $props();

  const faults = $derived(timeline.faults.filter((one) => [one.node, one.peer].includes(node)));
  const tenures = $derived(timeline.tenures.filter((one) => one.node === node));
</script>

<div class="lane">
  {#each scale.visible(faults) as fault (fault.key)}
    <span class="fault" style={scale.bar(fault)} title={faultInWords(fault)}></span>
  {/each}
  {#each scale.visible(tenures) as tenure (tenure.key)}
    {const { term, from, to } = $derived(tenure)}
    {const name = $derived(
      `${node} leads term ${term} for ${duration((to ?? scale.span.to) - from)}`,
    )}
    <span
      class="tenure"
      style="{scale.bar(tenure)}; --term: {termStyle(term)}"
      role="img"
      aria-label={name}
      title={name}
    >
      {term}
    </span>
  {/each}
  {#each scale.visible(downSpans(timeline.processEvents, node)) as down, at (at)}
    {const name = $derived(`${node} is down`)}
    <span class="down" style={scale.bar(down)} role="img" aria-label={name} title={name}></span>
  {/each}
  {#each marks as mark, at (at)}
    {const name = $derived(markInWords(mark))}
    <i class={mark.kind} style:left="{scale.at(mark.t)}%" role="img" aria-label={name} title={name}>
      {signs[mark.kind]}
    </i>
  {/each}
</div>

<style>
  .lane {
    height: var(--lane);
    position: relative;
    border-radius: 3px;
    background: var(--inset);
  }

  span {
    position: absolute;
    top: 0;
    bottom: 0;
  }

  .fault {
    border-bottom: 2px solid var(--warn);
    background: var(--warn-wash);
  }

  .tenure {
    overflow: hidden;
    text-indent: 0.5rem;
    border-top: 4px solid var(--term);
    border-left: 3px solid var(--term);
    border-radius: 3px;
    background: color-mix(in srgb, var(--term) 18%, var(--surface));
    color: var(--ink);
    font-size: var(--text-s);
    font-weight: 650;
    line-height: 1.125rem;
  }

  .down {
    background: repeating-linear-gradient(
      135deg,
      transparent 0 4px,
      color-mix(in srgb, var(--crit) 35%, transparent) 4px 5px
    );
  }

  i {
    position: absolute;
    font-size: var(--text-s);
    font-style: normal;
    font-weight: 700;
    line-height: var(--lane);
    transform: translateX(-50%);
  }

  .election {
    color: var(--ink-soft);
    font-size: 9px;
  }

  .killed,
  .crashed {
    color: var(--crit);
  }
</style>
