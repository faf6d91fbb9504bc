<script lang="ts">
  import { integer } from '../../../text/notation.js';

  /** Ends a list that shows only its first items. */
  const {
    all = 0,
    shown = [],
  }: { all?: number | undefined; shown?: readonly unknown[] | undefined } = $props();
</script>

{#if all > shown.length}<p class="note">and {integer(all - shown.length)} more</p>{/if}
