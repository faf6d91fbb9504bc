<script lang="ts">
  import type { ComponentProps, Snippet } from 'svelte';
  import Difference from './Difference.svelte';

  interface Props {
    readonly values: ComponentProps<typeof Difference>['values'] | null;
    /** What the legend calls the value to write. */
    readonly name: string;
    readonly reason: Snippet;
    readonly choices: Snippet;
  }
  /** A write that was not made: the reason, the two values, and the buttons that resolve it. */
  const { values, name, reason, choices }: Props = $props();
</script>

<div
  class="conflict"
  data-testid="conflict"
  {@attach (element) => element.scrollIntoView({ block: 'nearest' })}
>
  <p class="reason" role="alert">{@render reason()}</p>
  {#if values}<Difference {values} {name} />{/if}
  <div class="choices">{@render choices()}</div>
</div>

<style>
  .conflict {
    display: grid;
    gap: var(--space-3);
    min-width: 0;
    /* The time bar covers the bottom of the page. */
    scroll-margin-bottom: calc(var(--foot) + var(--space-3));
  }

  .choices {
    display: flex;
    flex-wrap: wrap;
    gap: var(--space-2);
  }

  .reason {
    padding: var(--space-2) var(--space-3);
    border-left: 3px solid var(--warn);
    background: var(--warn-wash);
  }
</style>
