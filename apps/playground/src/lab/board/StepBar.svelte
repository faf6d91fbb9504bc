<script lang="ts">
  import { Icon } from '@quorate/dashboard/parts';

  interface Props {
    step: number;
    last: number;
    /** The step with the call that did the harm; -1 without one. */
    harmful: number;
    isPlaying: boolean;
    show: (step: number) => void;
    showHarmful: () => void;
  }

  let { step, last, harmful, isPlaying = $bindable(), show, showHarmful }: Props = $props();

  /** How long a step that plays by itself can be read. */
  const readingMs = 2_200;

  /** Playing stops by itself at the harmful call and at the end. */
  function playFrom(next: number): void {
    show(next);
    isPlaying = next < last && next !== harmful;
  }

  $effect(() => {
    if (!isPlaying) return;
    const timer = setTimeout(playFrom, readingMs, step + 1);
    return () => clearTimeout(timer);
  });

  const togglePlaying = () => (isPlaying ? show(step) : playFrom(step === last ? 0 : step + 1));
</script>

{#snippet button(label: string, to: number, icon?: 'back' | 'step')}
  <button
    type="button"
    class={['button', { icon }]}
    aria-label={label}
    aria-disabled={to < 0 || to > last || to === step}
    data-repeats
    onclick={() => show(to)}
  >
    {#if icon}<Icon name={icon} size={16} />{:else}{label}{/if}
  </button>
{/snippet}

<div class="bar">
  {@render button('Previous step', step - 1, 'back')}
  <button type="button" class="button primary play" onclick={togglePlaying}>
    <Icon name={isPlaying ? 'pause' : 'play'} size={14} />{isPlaying ? 'Pause' : 'Play'}
  </button>
  {@render button('Next step', step + 1, 'step')}
  <input
    type="range"
    aria-label="Step"
    max={last}
    value={step}
    oninput={({ currentTarget }) => show(currentTarget.valueAsNumber)}
  />
  {#if harmful !== -1}
    <button type="button" class="button" onclick={showHarmful}>Harmful call</button>
  {/if}
  {@render button('End', last)}
</div>

<style>
  .bar {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--space-1);
  }

  .play {
    min-width: 5rem;
  }

  input {
    flex: 1;
    width: 6rem;
    height: var(--control);
    margin-inline: var(--space-2);
    accent-color: var(--ink-soft);
  }

  @container (width < 30rem) {
    input {
      flex-basis: 100%;
      order: 1;
      margin: 0;
    }

    input + button {
      margin-left: auto;
    }
  }
</style>
