<script lang="ts">
  import { useI18n } from '../../../state/context.js';

  interface Props {
    /** The first index that is shown. */
    from: number;
    /** The first one when the end is shown. */
    tail: number;
    following: boolean;
    /** Shows the logs from an index on; null follows the end. */
    show: (from: number | null) => void;
    /** Shows and marks one index. */
    select: (index: number) => void;
  }
  /** Which part of the logs is shown. */
  const { from, tail, following, show, select }: Props = $props();

  const i18n = useI18n();
  const t = $derived(i18n.t.stage.log);
  let wanted = $state<number | null>(null);

  function jump(event: SubmitEvent): void {
    event.preventDefault();
    if (wanted !== null) select(wanted);
  }
</script>

<div>
  <input
    class="slider"
    type="range"
    min="1"
    max={tail}
    value={from}
    aria-label={t.jump}
    oninput={(event) => show(event.currentTarget.valueAsNumber)}
  />
  <form onsubmit={jump}>
    <input
      type="number"
      min="1"
      step="1"
      bind:value={wanted}
      placeholder={t.jump}
      aria-label={t.jump}
    />
  </form>
  <button type="button" class="button" aria-pressed={following} onclick={() => show(null)}>
    {t.follow}
  </button>
</div>

<style>
  div {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--space-2);
  }

  .slider {
    width: 7rem;
    min-height: 1.5rem;
    accent-color: var(--ink-soft);
  }

  [type='number'] {
    width: 7.5rem;
    min-height: 1.875rem;
    padding: 0 0.5rem;
    border: 1px solid var(--control-line);
    border-radius: var(--radius-s);
    background: var(--surface);
    font-size: var(--text-s);
  }

  [aria-pressed='true'] {
    border-color: var(--ink);
    font-weight: 600;
  }
</style>
