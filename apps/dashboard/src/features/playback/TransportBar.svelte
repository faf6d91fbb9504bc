<script lang="ts">
  import type { Page } from '../../state/route.js';
  import { press } from '../../actions/perform.js';
  import {
    useActions,
    useAppearance,
    useCluster,
    useConfirmation,
    usePlayhead,
    useRouter,
    useTimeRange,
  } from '../../state/context.js';
  import { useEmbedding } from '../../embedding.js';
  import { speeds } from '../../state/playhead.svelte.js';
  import Icon from '../../ui/Icon.svelte';
  import RangeChoice from './components/RangeChoice.svelte';
  import TermTape from './components/TermTape.svelte';
  import TimeField from './components/TimeField.svelte';
  import { timeWords } from './words.js';

  /** The time bar. Shown on pages with a time range, and on all pages while they show the past. */
  const allActions = useActions();
  const appearance = useAppearance();
  const cluster = useCluster();
  const confirmation = useConfirmation();
  const embedding = useEmbedding();
  const playhead = usePlayhead();
  const range = useTimeRange();
  const router = useRouter();
  const pagesWithTime: readonly Page[] = ['cluster', 'timeline', 'metrics'];

  const actions = $derived(allActions.all.filter(({ group }) => group === 'time'));
  const shown = $derived(pagesWithTime.includes(router.page) || !playhead.isLive);
</script>

{#snippet control(name: 'back' | 'play' | 'pause' | 'step')}
  {@const action = actions.find(({ id }) => id === `time:${name}`)}
  {#if action}
    <button
      type="button"
      class="button icon"
      aria-label={action.name}
      aria-keyshortcuts={action.key ?? undefined}
      title={action.name}
      onclick={() => press(action, confirmation)}
    >
      <Icon {name} size={16} />
    </button>
  {/if}
{/snippet}

{#if embedding.timeBar && !cluster.recording}
  <embedding.timeBar />
{:else if shown}
  <section class={{ present: playhead.isLive, ring: router.page === 'cluster' }} aria-label="Time">
    <div class="controls">
      {@render control('back')}
      {@render control(playhead.playing ? 'pause' : 'play')}
      {@render control('step')}
      {#if !playhead.isLive}
        <label>
          Speed
          <select class="button" bind:value={playhead.speed}>
            {#each speeds as speed (speed)}
              <option value={speed}>{timeWords.speedOf(speed)}</option>
            {/each}
          </select>
        </label>
        <div><TimeField /></div>
      {/if}
      <button
        type="button"
        class={['button', 'live', { on: playhead.isLive }]}
        aria-pressed={cluster.recording ? undefined : playhead.isLive}
        onclick={() => {
          range.follow();
          playhead.live();
        }}
      >
        {cluster.recording ? 'END' : 'LIVE'}
      </button>
    </div>
    <div class="tape">
      <!-- A canvas does not follow the theme by itself. -->
      {#key appearance.colours}<TermTape />{/key}
    </div>
    <div class="range"><RangeChoice /></div>
  </section>
{/if}

<style>
  section {
    display: grid;
    grid-template-columns: max-content minmax(0, 1fr) max-content;
    gap: var(--space-2) var(--space-3);
    align-items: center;
    padding: var(--space-2) var(--space-5);
    border-top: 1px solid var(--line);
    background: var(--surface);
  }

  .controls {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--space-1);
  }

  .controls > :global(.button) {
    min-width: 1.875rem;
    padding: 0 0.4375rem;
  }

  label {
    display: inline-flex;
    align-items: center;
    gap: var(--space-1);
    color: var(--ink-soft);
    font-size: var(--text-s);
  }

  .live {
    font-weight: 650;
    letter-spacing: 0.04em;
  }

  .live::before {
    content: '';
    width: 7px;
    height: 7px;
    border: 1.5px solid var(--ink-faint);
    border-radius: 50%;
  }

  .live.on::before {
    border-color: var(--ok);
    background: var(--ok);
  }

  @media (max-width: 56rem) {
    section {
      grid-template-columns: minmax(0, 1fr) max-content;
    }

    .tape {
      grid-column: 1 / -1;
      grid-row: 1;
    }
  }

  @media (max-width: 44rem) {
    section {
      display: flex;
      flex-wrap: wrap;
      gap: var(--space-1);
      padding: var(--space-2) var(--space-3);
    }

    .controls {
      display: contents;
    }

    .tape {
      order: -1;
      width: 100%;
    }

    /* One row until the user goes to the past. */
    .present.ring .range {
      display: none;
    }

    .present.ring .tape {
      flex: 1;
      order: 1;
      min-width: 0;
    }
  }
</style>
