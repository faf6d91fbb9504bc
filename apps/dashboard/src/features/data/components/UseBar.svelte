<script lang="ts">
  /** A small bar in the colour of its text. The text beside it has the numbers. */
  const { share }: { share: number } = $props();
</script>

<span aria-hidden="true" style:--used="{Math.min(100, Math.max(2, 100 * share))}%"></span>

<style>
  span {
    display: inline-block;
    width: 4rem;
    height: 0.5rem;
    margin-right: var(--space-1);
    border-radius: 2px;
    background: linear-gradient(to right, currentColor var(--used), var(--line) 0);
  }
</style>
