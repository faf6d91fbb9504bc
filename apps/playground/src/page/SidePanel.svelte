<script lang="ts">
  import type { FaultName } from '../protocol.js';
  import { usePlayground } from './context.js';
  import Safety from './Safety.svelte';

  /** What the playground shows beside the ring and the logs. */
  const playground = usePlayground();
  const { words, job, fault, alarm } = $derived(playground);
</script>

{#if playground.lesson !== null}
  {#await import('../lessons/LessonPanel.svelte') then { default: LessonPanel }}
    <LessonPanel />
  {/await}
{:else if job ?? fault ?? alarm}
  <section>
    <h2>{job ? words.simulator(job) : words.safety}</h2>
    {#if job}<p>{words.watchOnly}</p>{/if}
    {#if fault}<p>{words.faulty(words.faults[fault as FaultName])}</p>{/if}
    <Safety />
  </section>
{:else}
  <section>
    <h2>{words.welcome.title}</h2>
    <p>{words.welcome.text}</p>
    <div>
      <button
        type="button"
        class="button primary"
        onclick={() => (playground.lesson = 'elect-a-leader')}
      >
        {words.welcome.start}
      </button>
      <button type="button" class="button" onclick={() => (playground.offersLesson = false)}>
        {words.welcome.skip}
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
