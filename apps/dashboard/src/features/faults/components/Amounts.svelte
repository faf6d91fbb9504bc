<script lang="ts">
  import { FaultEffect } from '@quorate/contract';
  import { useI18n } from '../../../state/context.js';

  /** The parameters of an effect. Values that a node would refuse are ignored. */
  interface Props {
    effect: FaultEffect;
    change: (effect: FaultEffect) => void;
  }
  const { effect, change }: Props = $props();

  const i18n = useI18n();
  const words = $derived(i18n.t.faults.link);

  const fields = $derived.by(() => {
    switch (effect.type) {
      case 'cut':
        return [];
      case 'delay':
        return [{ name: 'ms', label: words.delayMs, value: effect.ms, min: 1, max: 60_000 }];
      case 'loss': {
        const percent = Math.round(effect.chance * 100);
        return [{ name: 'chance', label: words.lossPercent, value: percent, min: 1, max: 100 }];
      }
      case 'flap':
        return [
          { name: 'cutMs', label: words.cutMs, value: effect.cutMs, min: 50, max: 60_000 },
          { name: 'wholeMs', label: words.wholeMs, value: effect.wholeMs, min: 50, max: 60_000 },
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
