<script lang="ts">
  import { FaultEffect } from '@quorate/contract';

  /** The parameters of an effect. Values that a node would refuse are ignored. */
  interface Props {
    effect: FaultEffect;
    change: (effect: FaultEffect) => void;
  }
  const { effect, change }: Props = $props();

  const fields = $derived.by(() => {
    switch (effect.type) {
      case 'cut':
        return [];
      case 'delay':
        return [{ name: 'ms', label: 'Delay, ms', value: effect.ms, min: 1, max: 60_000 }];
      case 'loss': {
        const percent = Math.round(effect.chance * 100);
        return [{ name: 'chance', label: 'Packet loss, %', value: percent, min: 1, max: 100 }];
      }
      case 'flap':
        return [
          { name: 'cutMs', label: 'Cut for, ms', value: effect.cutMs, min: 50, max: 60_000 },
          {
            name: 'wholeMs',
            label: 'Restored for, ms',
            value: effect.wholeMs,
            min: 50,
            max: 60_000,
          },
        ];
    }
  });

  function take(name: string, value: number): void {
    const figure = name === 'chance' ? value / 100 : value;
    const read = FaultEffect.safeParse({ ...effect, [name]: figure });
    if (read.success) change(read.data);
  }
</script>

{#if fields.length > 0}
  <div>
    {#each fields as { name, label, value, min, max } (name)}
      <label class="field">
        {label}
        <input
          type="number"
          {value}
          {min}
          {max}
          step="any"
          oninput={(event) => take(name, event.currentTarget.valueAsNumber)}
        />
      </label>
    {/each}
  </div>
{/if}

<style>
  div {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(7rem, 1fr));
    gap: var(--space-3);
  }
</style>
