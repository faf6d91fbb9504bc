<script lang="ts">
  import { usePlayground } from './context.js';

  /** What the playground shows beside the ring and the logs. */
  const playground = usePlayground();
  const { job, fault, alarm } = $derived(playground);
</script>

{#if playground.attempt}
  {#await import('../puzzles/PuzzlePanel.svelte') then { default: PuzzlePanel }}
    <PuzzlePanel />
  {/await}
{:else if playground.lesson === 'break-raft'}
  {#await import('../break-raft/BreakRaft.svelte') then { default: BreakRaft }}
    <BreakRaft />
  {/await}
{:else if playground.lesson !== null}
  {#await import('../lessons/LessonPanel.svelte') then { default: LessonPanel }}
    <LessonPanel />
  {/await}
{:else if job ?? fault ?? alarm}
  {#await import('../break-raft/Safety.svelte') then { default: Safety }}
    <Safety />
  {/await}
{:else}
  <section>
    <h2>See Raft decide</h2>
    <p>
      Real nodes run in this tab. Stop time, then click a message to inspect or drop it, or an
      election timer to make it expire.
    </p>
    <div>
      <button type="button" class="button primary" onclick={() => (playground.lesson = 'one-node')}>
        Start lesson 1
      </button>
      <button type="button" class="button" onclick={() => (playground.offersLesson = false)}>
        Not now
      </button>
    </div>
  </section>
{/if}

<style>
  section {
    display: grid;
    gap: var(--space-2);
  }

  p {
    color: var(--ink-soft);
  }

  div {
    display: flex;
    flex-wrap: wrap;
    gap: var(--space-2);
  }
</style>
