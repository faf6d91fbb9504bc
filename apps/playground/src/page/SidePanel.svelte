<script lang="ts">
  import { usePlayground } from './context.js';
  import { barWords } from './words.js';

  /** What the playground shows beside the ring and the logs. */
  const playground = usePlayground();
  const { job, fault, alarm } = $derived(playground);
</script>

{#if playground.lesson === 'break-raft'}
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
    <h2>{barWords.welcome.title}</h2>
    <p>{barWords.welcome.text}</p>
    <div>
      <button type="button" class="button primary" onclick={() => (playground.lesson = 'one-node')}>
        {barWords.welcome.start}
      </button>
      <button type="button" class="button" onclick={() => (playground.offersLesson = false)}>
        {barWords.welcome.skip}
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
