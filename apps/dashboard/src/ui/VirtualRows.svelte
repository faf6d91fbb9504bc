<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { HTMLAttributes } from 'svelte/elements';

  interface Props extends HTMLAttributes<HTMLDivElement> {
    readonly count: number;
    /** Height of a row, px. */
    readonly rowHeight: number;
    readonly row: Snippet<[number]>;
  }
  /** A scrolling list that renders only the visible rows. */
  const { count, rowHeight, row, ...rest }: Props = $props();

  /** Additional rows above and below the visible ones, so that scrolling shows no gaps. */
  const spare = 6;
  /** Assumed height before the element is measured. */
  const guessedHeight = 600;

  let scroller: HTMLDivElement;
  let height = $state(0);
  let top = $state(0);
  const first = $derived(Math.max(0, Math.floor(top / rowHeight) - spare));
  const last = $derived(
    Math.min(count, Math.ceil((top + (height || guessedHeight)) / rowHeight) + spare),
  );
  const inSight = $derived(Array.from({ length: Math.max(0, last - first) }, (_, i) => first + i));

  /** Scrolls just enough to make a row visible. */
  export function reveal(at: number): void {
    const start = at * rowHeight;
    if (start < scroller.scrollTop) scroller.scrollTop = start;
    const end = start + rowHeight - scroller.clientHeight;
    if (end > scroller.scrollTop) scroller.scrollTop = end;
    top = scroller.scrollTop;
  }
</script>

<div
  {...rest}
  bind:this={scroller}
  bind:clientHeight={height}
  onscroll={() => (top = scroller.scrollTop)}
>
  <div class="all" role="presentation" style:height="{count * rowHeight}px">
    <div role="presentation" style:transform="translateY({first * rowHeight}px)">
      {#each inSight as at (at)}
        {@render row(at)}
      {/each}
    </div>
  </div>
</div>

<style>
  .all {
    contain: strict;
    min-width: 100%;
  }
</style>
