<script lang="ts">
  import type { MessageKind } from '../../../history/flights/message-kind.js';
  import { messageShapes } from './message-shapes.js';

  /** The shape of a message, hollow for an answer. Its name is shown beside it. */
  const { kind, reply = false }: { kind: MessageKind | null; reply?: boolean } = $props();
</script>

<svg class={{ reply }} width="14" height="14" viewBox="-7 -7 14 14" aria-hidden="true">
  <path d={messageShapes[kind ?? 'unknown']} />
</svg>

<style>
  svg {
    flex: none;
    fill: currentColor;
    stroke: currentColor;
    stroke-width: 0.6;
  }

  .reply {
    fill: none;
    stroke-width: 1.4;
  }
</style>
