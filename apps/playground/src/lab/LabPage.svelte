<script lang="ts">
  import { usePlayground } from '../page/context.js';
  import ProblemLine from '../page/ProblemLine.svelte';
  import Arguments from './Arguments.svelte';
  import { exercises } from './exercises/catalogue.js';
  import type { Exercise } from './exercises/exercise.js';
  import Help from './Help.svelte';
  import { addressOf, lab } from './lab.svelte.js';
  import { loadVerdict } from './storage.js';
  import Task from './Task.svelte';

  const playground = usePlayground();
  const { bench } = $derived(lab);

  /** With a modifier key, the browser opens the address elsewhere. */
  function open(event: MouseEvent, exercise: Exercise): void {
    if (event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    void lab.open(playground, exercise);
  }
</script>

<svelte:window onhashchange={() => lab.followAddress(playground)} />
<svelte:head>
  <title>{bench?.exercise.title} · Lab · Quorate</title>
</svelte:head>

{#if playground.problem}<ProblemLine problem={playground.problem} />{/if}
{#if bench}
  <div class="lab">
    <nav aria-label="Exercises">
      <h1>Lab</h1>
      {#key bench.outcome}
        {#each exercises as exercise, position (exercise.id)}
          {const verdict = $derived(loadVerdict(exercise))}
          <a
            href={addressOf(exercise)}
            aria-current={exercise === bench.exercise && 'page'}
            onclick={(event) => open(event, exercise)}
          >
            {position + 1}
            <span class="name">{exercise.id === 'all' ? 'all eight' : exercise.id}</span>
            {#if verdict === 'agrees'}
              <b role="img" aria-label="finished">✓</b>
            {:else if verdict === 'differs'}
              <b class="differs" role="img" aria-label="differs from figure 2">≠</b>
            {/if}
          </a>
        {/each}
      {/key}
      <a class="button" href="?lesson">Lessons</a>
    </nav>
    {#key bench}
      <div class="column">
        <Task {bench} />
        <Help {bench} />
      </div>
      <div class="column">
        {#if bench.run}
          {#await import('./board/RunBoard.svelte') then { default: RunBoard }}
            <RunBoard outcome={bench.outcome} />
          {/await}
        {/if}
        {#each bench.editors as { rule } (rule.id)}
          {#if bench.editors.length === 1 || bench.unfolded[rule.id]}<Arguments {rule} />{/if}
        {/each}
      </div>
    {/key}
  </div>
{/if}

<style>
  /* The bar has no tabs. */
  :global(:root:root:has(.lab)) {
    --bar: 3.25rem;
    --tabs: 0px;
  }

  .lab,
  .column {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    align-items: start;
    gap: var(--space-3);
  }

  nav {
    display: flex;
    flex-wrap: wrap;
    grid-column: 1 / -1;
    align-items: center;
    gap: 2px;
  }

  h1 {
    margin-right: var(--space-2);
    font-size: 1.125rem;
  }

  a:not(.button) {
    padding: var(--space-1) var(--space-2);
    border: 1px solid transparent;
    border-radius: var(--radius-s);
    color: var(--ink-soft);
    text-decoration: none;
  }

  nav a:is(:hover, [aria-current='page']) {
    border-color: var(--control-line);
    background: var(--surface);
    color: var(--ink);
  }

  b {
    color: var(--ok);
  }

  .differs {
    color: var(--warn);
  }

  .button {
    margin-left: auto;
  }

  @media (width > 60rem) {
    .lab {
      grid-template-columns: clamp(26rem, 43%, 44rem) minmax(0, 1fr);
    }
  }

  @media (width <= 60rem) {
    .name {
      position: absolute;
      clip-path: inset(50%);
      width: 1px;
      overflow: hidden;
    }
  }
</style>
