<script lang="ts">
  import type { Pointer } from '../lesson.js';
  import { colourOfTone } from './colours.js';

  /** `caret` is where on the upper edge a tip points up, 0 to 1. */
  const { pointer, caret }: { pointer: Pointer; caret?: number } = $props();
</script>

<mark data-testid="pointer" style:background={colourOfTone(pointer.tone)}>
  {#if caret !== undefined}<i style:left="{caret * 100}%"></i>{/if}{pointer.label}
</mark>

<style>
  mark {
    position: relative;
    padding: 0.25em 0.6em;
    border-radius: var(--radius-s);
    color: var(--surface);
    font-size: var(--text-s);
    font-weight: 600;
    line-height: 1.2;
    text-align: center;
    text-wrap: balance;
  }

  i {
    position: absolute;
    top: -5px;
    width: 10px;
    height: 6px;
    background: inherit;
    clip-path: polygon(50% 0, 100% 100%, 0 100%);
    translate: -50%;
  }
</style>
