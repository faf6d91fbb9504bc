<script lang="ts">
  interface Props {
    count: number;
    current: number;
    open: (step: number) => unknown;
  }

  /** Shows how far the lesson is, and leads back to its earlier stops. */
  const { count, current, open }: Props = $props();
</script>

<div>
  {#each { length: count }, step (step)}
    {const name = $derived(`Step ${step + 1} of ${count}`)}
    <button
      type="button"
      aria-label={name}
      title={name}
      aria-current={step === current ? 'step' : undefined}
      disabled={step > current}
      onclick={() => open(step)}
    ></button>
  {/each}
</div>

<style>
  div {
    display: flex;
    gap: var(--space-1);
  }

  button {
    flex: 1;
    height: 1.5rem;
    padding: 0.625rem 0;
    border: 0;
    background: var(--ink-soft) content-box;
    cursor: pointer;
  }

  button:enabled:hover {
    padding: 0.5rem 0;
  }

  button:disabled {
    background-color: var(--line);
    cursor: default;
  }
</style>
