<script lang="ts">
  import { termStyle } from '../../../ui/palette.js';
  import { downSpans } from '../../../history/timeline/process-events.js';
  import type { Timeline } from '../../../history/timeline/timeline.js';
  import { withoutRepeats } from '../logic/repeats.js';
  import type { Scale } from './scale.js';
  import { timeWords } from '../../playback/words.js';
  import { duration } from '../../../text/notation.js';

  interface Props {
    node: string;
    timeline: Timeline;
    scale: Scale;
  }
  /** One node's terms as leader, its campaigns, and the times when it was down. */
  const { node, timeline, scale }: Props = $props();

  const { span } = $derived(scale);
  const elections = $derived(
    timeline.elections.filter(
      ({ candidate, t }) => candidate === node && scale.shows({ from: t, to: t }),
    ),
  );
</script>

<div class="lane">
  {#each timeline.faults.filter((one) => [one.node, one.peer].includes(node) && scale.shows(one)) as fault (fault.key)}
    <span
      class="fault"
      style={scale.bar(fault)}
      title={timeWords.fault(fault.node, fault.peer, fault.owner)}
    ></span>
  {/each}
  {#each timeline.tenures.filter((one) => one.node === node && scale.shows(one)) as tenure (tenure.key)}
    {@const { term, from, to } = tenure}
    {@const name = `${node} leads term ${term} for ${duration((to ?? span.to) - from)}`}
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
  {#each downSpans(timeline.processEvents, node).filter( (one) => scale.shows(one) ) as down (down.from)}
    <span
      class="down"
      style={scale.bar(down)}
      role="img"
      aria-label="{node} is down"
      title="{node} is down"
    >
      ✕
    </span>
  {/each}
  {#each withoutRepeats(elections).map(({ election }) => election) as { key, t, term, outcome } (key)}
    <i
      class={['election', outcome]}
      style:left="{scale.at(t)}%"
      title={outcome === 'won'
        ? `${node} elected, term ${term}`
        : `${node} not elected, term ${term}`}
    >
      ▲
    </i>
  {/each}
</div>

<style>
  .lane {
    height: 1.75rem;
    margin-bottom: 3px;
    line-height: 1.75rem;
    position: relative;
    border-radius: 3px;
    background: var(--inset);
  }

  .fault,
  .tenure,
  .down {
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
    padding-left: 0.375rem;
    border-top: 4px solid var(--term);
    border-left: 3px solid var(--term);
    border-radius: 3px;
    background: color-mix(in srgb, var(--term) 18%, var(--surface));
    color: var(--ink);
    font-size: var(--text-s);
    font-weight: 650;
    line-height: 1.375rem;
  }

  .down {
    overflow: hidden;
    padding-left: 2px;
    border-left: 2px solid var(--crit);
    background: repeating-linear-gradient(
      135deg,
      transparent 0 4px,
      color-mix(in srgb, var(--crit) 35%, transparent) 4px 5px
    );
    color: var(--crit);
    font-size: var(--text-s);
    font-weight: 700;
  }

  .election {
    position: absolute;
    bottom: 1px;
    color: var(--ink-soft);
    font-size: 9px;
    font-style: normal;
    line-height: 1;
    transform: translateX(-50%);
  }

  .election.won {
    color: var(--ink);
    font-size: 11px;
  }
</style>
