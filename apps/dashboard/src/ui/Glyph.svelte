<script lang="ts">
  import type { Shape } from '../history/cluster/node-state.js';

  /** The symbol of a role or state. Hidden from screen readers, because a word beside it says the same. */
  const { shape, size = 16 }: { shape: Shape; size?: number } = $props();
</script>

<svg class={shape} width={size} height={size} viewBox="-8 -8 16 16" aria-hidden="true">
  {#if shape === 'leader'}
    <path d="M-6.5 4.5V-3.5L-3 -.5 0 -6 3 -.5 6.5 -3.5V4.5Z" fill="currentColor" />
  {:else if shape === 'candidate'}
    <path d="M0 -6.5 6.5 6H-6.5Z" fill="currentColor" />
  {:else if shape === 'pre-candidate'}
    <path
      d="M0 -6 6 5.5H-6Z"
      fill="none"
      stroke="currentColor"
      stroke-width="1.6"
      stroke-dasharray="2.5 1.6"
    />
  {:else if shape === 'follower'}
    <circle r="5" fill="currentColor" />
  {:else if shape === 'learner'}
    <path d="M0 -6.5 6.5 0 0 6.5 -6.5 0Z" fill="none" stroke="currentColor" stroke-width="1.8" />
  {:else if shape === 'blank'}
    <circle r="5" fill="none" stroke="currentColor" stroke-width="1.6" stroke-dasharray="2 2" />
  {:else if shape === 'outsider'}
    <circle r="5.2" fill="none" stroke="currentColor" stroke-width="1.6" />
    <path d="M-3.6 3.6 3.6 -3.6" stroke="currentColor" stroke-width="1.6" />
  {:else if shape === 'dead'}
    <path
      d="M-4.5 -4.5 4.5 4.5M4.5 -4.5 -4.5 4.5"
      stroke="currentColor"
      stroke-width="2.4"
      stroke-linecap="round"
    />
  {:else if shape === 'paused'}
    <path d="M-2.8 -5V5M2.8 -5V5" stroke="currentColor" stroke-width="2.8" />
  {:else if shape === 'starting'}
    <circle cx="-4.5" r="1.5" fill="currentColor" />
    <circle r="1.5" fill="currentColor" />
    <circle cx="4.5" r="1.5" fill="currentColor" />
  {:else}
    <path
      d="M-3 -2.6A3 3 0 1 1 .9 .4Q0 .8 0 2.2M0 4.8V5"
      fill="none"
      stroke="currentColor"
      stroke-width="1.9"
      stroke-linecap="round"
    />
  {/if}
</svg>

<style>
  svg {
    flex: none;
    color: var(--gone);
  }

  .leader {
    color: var(--leader);
  }

  .candidate,
  .pre-candidate {
    color: var(--candidate);
  }

  .follower {
    color: var(--follower);
  }

  .learner {
    color: var(--learner);
  }
</style>
