<script lang="ts">
  import { useActions, usePlayhead } from '../../state/context.js';
  import type { Replay } from '../../state/replay.js';
  import { latency } from '../../text/notation.js';

  /** Says what the ring shows during a replay. */
  const { replay }: { replay: Replay } = $props();

  const actions = useActions();
  const playhead = usePlayhead();

  const current = $derived(playhead.step);
  const toggle = $derived(actions.find('time:pause') ?? actions.find('time:play'));
</script>

<section aria-label="Replay">
  <div>
    <ol>
      {#each replay.steps as { title }, at (at)}
        <li aria-current={at === current ? 'step' : undefined}>
          <button
            type="button"
            class={['button', { primary: at === current }]}
            title="Pause at this step"
            onclick={() => playhead.pauseAtStep(at)}
          >
            {at + 1}<span>{title}</span>
          </button>
        </li>
      {/each}
    </ol>
    <button type="button" class="button" onclick={toggle?.run} {@attach (it) => it.focus()}>
      {playhead.playing ? 'Pause' : 'Continue'}
    </button>
    <p class="eyebrow">
      Slow-motion replay of {latency(replay.tookMs)}.
      {#if !replay.hasMessages}<b>The messages were not recorded.</b>{/if}
    </p>
  </div>
  <h1 aria-live="polite">{replay.steps[current]?.text}</h1>
</section>

<style>
  div,
  ol {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--space-1) var(--space-3);
  }

  ol {
    gap: var(--space-1);
  }

  h1 {
    align-content: end;
    min-height: 1.8rem;
    font-size: 1rem;
  }

  @container page (width < 56rem) {
    li:not([aria-current]) span {
      display: none;
    }

    ol {
      flex-basis: 100%;
    }

    /* The ring must not move with the length of the text. */
    h1 {
      align-content: center;
      min-height: 4lh;
    }
  }
</style>
