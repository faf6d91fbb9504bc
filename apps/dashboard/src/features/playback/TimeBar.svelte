<script lang="ts">
  import type { Snippet } from 'svelte';
  import { useEmbedding } from '../../embedding.js';
  import {
    useActions,
    useCluster,
    usePlayhead,
    useRouter,
    useTimeRange,
  } from '../../state/context.js';
  import { speeds } from '../../state/playhead.svelte.js';
  import { clock as timeOfDay } from '../../text/notation.js';
  import Icon from '../../ui/Icon.svelte';
  import TermTape from './components/TermTape.svelte';

  /** The bar at the bottom. An embedding passes its own controls as children. */
  const { children }: { children?: Snippet } = $props();

  const actions = useActions();
  const cluster = useCluster();
  const embedding = useEmbedding();
  const playhead = usePlayhead();
  const range = useTimeRange();
  const router = useRouter();

  const clock = $derived(playhead.isLive ? embedding.clock : undefined);
  const hasLanes = $derived(router.params.lanes !== undefined);
  const isNeeded = $derived(hasLanes || !playhead.isLive || router.page === 'metrics');

  function chooseSpeed(speed: number): void {
    (clock ?? playhead).speed = speed;
    if (clock && !clock.isPaused) clock.setSpeed(speed);
  }
</script>

{#snippet control(name: 'back' | 'play' | 'pause' | 'step')}
  {const action = $derived(actions.find(`time:${name}`))}
  {#if action}
    <button
      type="button"
      class={['button', name, { icon: !clock }]}
      aria-label={action.name}
      aria-keyshortcuts={action.key}
      title={action.name}
      disabled={action.unavailable !== null}
      data-repeats={name === 'back' || name === 'step' || undefined}
      onclick={action.run}
    >
      <Icon {name} size={16} />
      {#if clock}<span>{action.name}</span>{/if}
    </button>
  {/if}
{/snippet}

{#if isNeeded || children || router.page === 'cluster'}
  <section class={{ needed: isNeeded, simulated: clock }} aria-label="Time">
    {#if hasLanes}
      {#await import('./lanes/Lanes.svelte') then { default: Lanes }}
        <Lanes />
      {:catch problem}
        <p role="alert">The timeline could not be loaded: {String(problem)}</p>
      {/await}
    {/if}
    <div class="row">
      {@render control('back')}
      {@render control(actions.find('time:play') ? 'play' : 'pause')}
      {@render control('step')}
      {#if clock || (!playhead.isLive && !playhead.replay)}
        <select
          class="button"
          aria-label="Speed"
          title="Speed"
          bind:value={() => (clock ?? playhead).speed, chooseSpeed}
        >
          {#each speeds as speed (speed)}
            <option value={speed}>{speed < 1 ? `1/${Math.round(1 / speed)}` : speed}×</option>
          {/each}
        </select>
      {/if}
      {#if !playhead.isLive}
        <time class="mono">{timeOfDay(cluster.view.at)}</time>
        <button type="button" class="button primary" onclick={() => range.showPresent()}>
          {cluster.recording ? 'Go to the end' : 'Back to live'}
        </button>
      {/if}
      <div class={['band', { open: hasLanes }]}>
        {#if !hasLanes}<TermTape />{/if}
        <button
          type="button"
          class="button"
          aria-expanded={hasLanes}
          onclick={() => actions.find('time:lanes')?.run()}
        >
          Timeline <Icon name="open" size={12} />
        </button>
      </div>
      {@render children?.()}
    </div>
  </section>
{/if}

<style>
  section {
    padding: var(--space-2) var(--space-5);
    border-top: 1px solid var(--line);
    background: var(--surface);
  }

  .row {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--space-1);
    white-space: nowrap;
  }

  .band {
    display: grid;
    flex: 1 1 9rem;
    grid-template-columns: minmax(0, 1fr) max-content;
    gap: var(--space-2);
    align-items: center;
    margin-left: var(--space-1);
  }

  .band button {
    grid-column: 2;
  }

  .band:not(.open) :global(svg) {
    rotate: 180deg;
  }

  select {
    padding: 0 var(--space-1);
  }

  time {
    font-size: var(--text-s);
  }

  @media (width > 44rem) {
    /* “Run” and “Stop time” must not move the buttons beside them. */
    .simulated :is(.play, .pause) {
      min-width: 6.5rem;
    }
  }

  /* One row, until the user looks at the past. */
  @media (width <= 44rem) {
    section {
      padding-inline: var(--space-2);
    }

    .needed .band:not(.open) {
      flex-basis: 100%;
      order: -1;
    }

    .simulated:not(.needed) .band,
    span {
      display: none;
    }
  }
</style>
