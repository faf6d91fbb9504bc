<script lang="ts">
  import { clamp, logsOf, Ring } from '@quorate/dashboard/cluster-parts';
  import { useCluster, usePlayhead } from '@quorate/dashboard/parts';
  import { onMount, tick } from 'svelte';
  import { atNode } from '../../lessons/lesson.js';
  import NodeCard from '../../lessons/NodeCard.svelte';
  import Caption from '../../lessons/picture/Caption.svelte';
  import LessonLogs from '../../lessons/picture/LessonLogs.svelte';
  import Notes from '../../lessons/picture/Notes.svelte';
  import { presenterKeys } from '../../lessons/presenter-keys.js';
  import type { Outcome } from '../sandbox/outcome.js';
  import CallCard from './CallCard.svelte';
  import { type Ending, endingOf } from './damage.js';
  import DeletedEntries from './DeletedEntries.svelte';
  import { differenceOf } from './difference.js';
  import type { PlayedRun } from './playback.js';
  import StepBar from './StepBar.svelte';

  /** The worker has played the whole run, so a step only moves the dashboard's playhead. */
  const { playback, outcome }: { playback: PlayedRun; outcome: Outcome | null } = $props();
  const cluster = useCluster();
  const playhead = usePlayhead();

  let position = $state(0);
  let isPlaying = $state(false);
  let callList: HTMLElement;

  const { steps, damage } = $derived(playback);
  /** The call that fails after the last move. It gets a step of its own. */
  const failing = $derived(outcome?.problem && outcome.call);
  const last = $derived(steps.length - (failing ? 0 : 1));
  const harmful = $derived(
    steps.findIndex(({ calls }) => calls.some(({ isHarmful }) => isHarmful)),
  );
  const step = $derived(steps[position]);
  const deleted = $derived((step ?? steps.at(-1))?.deleted ?? []);
  const cause = $derived(steps[harmful]?.calls.find(({ isHarmful }) => isHarmful));
  const calls = $derived(
    step?.calls.map((call) => ({ ...call, output: outcome?.outputs?.[call.position] })) ??
      (failing ? [failing] : []),
  );
  const ending = $derived(position === last ? endingOfRun() : null);
  const pointers = $derived(
    ending?.pointers ??
      calls
        .slice(0, 1)
        .map(({ node }) => atNode(node, undefined, position === harmful ? 'bad' : undefined)),
  );

  function endingOfRun(): Ending {
    if (failing) {
      const title = `${failing.node} stops, because the call failed`;
      const detail = outcome?.problem?.message ?? '';
      return { title, detail, pointers: [atNode(failing.node, undefined, 'bad')] };
    }
    if (damage) return endingOf(damage, deleted);
    const detail = 'Check the code again to get a new run.';
    return { title: 'This run shows no violation', detail, pointers: [] };
  }

  function show(wanted: number): void {
    position = clamp(wanted, 0, last);
    isPlaying = false;
    playhead.seek((steps[position] ?? steps.at(-1))?.at ?? 0);
  }

  /** On a phone, the calls are far below the button. */
  async function showHarmful(): Promise<void> {
    show(harmful);
    await tick();
    callList.querySelector('.harmful')?.scrollIntoView({ block: 'nearest' });
  }

  onMount(() => show(harmful === -1 ? last : harmful));

  const onkeydown = presenterKeys({
    forward: () => show(position + 1),
    back: () => show(position - 1),
  });
</script>

<div class="run" role="presentation" {onkeydown}>
  <div class="card head">
    <StepBar step={position} {last} {harmful} {show} {showHarmful} bind:isPlaying />
    <div class="story" role="status">
      <p>
        <b>{position === 0 ? `${last} steps.` : `Step ${position} of ${last}.`}</b>
        {step?.story}
      </p>
      {#if cause && position === harmful && !ending}
        <p class="ending" data-testid="cause"><b>The bug:</b> {differenceOf(cause)}</p>
      {/if}
      {#if ending}
        <div class="ending" data-testid="damage">
          <h2>{ending.title}</h2>
          <p>
            {ending.detail}
            {#if ending.property}This violates <b>{ending.property}</b> (figure 3).{/if}
          </p>
          {#if cause}
            <p data-testid="cause">
              <b>The bug, in step {harmful}:</b>
              {differenceOf(cause)}
            </p>
          {/if}
        </div>
      {/if}
    </div>
  </div>
  <div class="card ring" style:--ring-height="{cluster.view.nodes.length > 3 ? 17 : 14}rem">
    <Ring hasTimers={false} hasMessages={false} captionSize={{ width: 72, height: 34 }}>
      {#snippet caption(node)}<Caption {node} shows={['roles', 'terms']} />{/snippet}
      {#snippet children(layout)}
        <Notes {layout} {pointers} waiting={(step ?? steps.at(-1))?.waiting ?? []} />
      {/snippet}
    </Ring>
  </div>
  <div class="card calls" bind:this={callList}>
    {#each calls as call (call)}
      <CallCard {call} isOpen={calls.length === 1 || (!!call.differs && position !== harmful)} />
    {:else}
      <p>No node calls your code in this step.</p>
    {/each}
  </div>
  <div class="logs">
    <LessonLogs logs={logsOf(cluster.history, cluster.view)} {pointers} hasContents>
      {#snippet belowLog(id, indexes)}
        <DeletedEntries entries={deleted.filter(({ node }) => node === id)} {indexes} />
      {/snippet}
    </LessonLogs>
    <NodeCard />
  </div>
</div>

<style>
  .run,
  .head,
  .story,
  .calls {
    display: grid;
    align-content: start;
    gap: var(--space-2);
  }

  .run {
    grid-template-columns: minmax(0, 1fr);
  }

  .head {
    padding: var(--space-2) var(--space-3);
  }

  .story {
    min-height: 2lh;
    font-size: 0.875rem;
    overflow-wrap: anywhere;
  }

  .ending {
    padding: var(--space-2) var(--space-3);
    border-radius: var(--radius-s);
    background: var(--crit-wash);
  }

  h2 {
    color: var(--crit);
  }

  .ring {
    --link: var(--control-line);

    display: flex;
    /* The ring keeps its size and place beside a long call. */
    align-items: start;
  }

  .calls {
    order: 1;
    padding: var(--space-2);
  }

  .calls > p {
    padding: var(--space-1);
    color: var(--ink-soft);
  }

  @container (width >= 38rem) {
    .run {
      grid-template-columns: minmax(0, 1fr) clamp(16.5rem, 38%, 22rem);
    }

    .head,
    .logs {
      grid-column: 1 / -1;
    }

    .calls {
      order: 0;
    }
  }
</style>
