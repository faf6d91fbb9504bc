<script lang="ts">
  import type { FaultEffect } from '@quorate/contract';
  import type { LinkView, Passage } from '../../../history/faults/reachability.js';
  import { useI18n } from '../../../state/context.js';
  import PassageMark from './PassageMark.svelte';

  interface Props {
    link: LinkView;
    chosen: boolean;
    /** Whether this cell is in the Tab order. */
    entry: boolean;
    onclick: () => void;
    onkeydown: (event: KeyboardEvent) => void;
  }
  /** The state of the link from one node to another. */
  const { link, chosen, entry, onclick, onkeydown }: Props = $props();

  const i18n = useI18n();
  const t = $derived(i18n.t.chaos);
  const label = $derived(
    t.matrix.cell(
      link,
      t.passages[link.passage],
      link.faults.map(({ effect }) => effect),
    ),
  );

  /** The amount below the symbol, for example a delay. */
  function amount({ faults, passage }: LinkView): string {
    const of = (type: FaultEffect['type']) => faults.find(({ effect }) => effect.type === type);
    const shown: Partial<Record<Passage, FaultEffect | undefined>> = {
      delayed: of('delay')?.effect,
      lossy: of('loss')?.effect,
    };
    const effect = shown[passage];
    return effect ? t.matrix.amount(effect) : '';
  }
</script>

<button
  type="button"
  class={link.passage}
  data-link={`${link.from}>${link.to}`}
  data-passage={link.passage}
  aria-pressed={chosen}
  aria-label={label}
  tabindex={entry ? 0 : -1}
  {onclick}
  {onkeydown}
>
  <PassageMark passage={link.passage} />
  <span>{amount(link)}</span>
</button>

<style>
  button {
    display: grid;
    place-content: center;
    justify-items: center;
    width: 100%;
    min-width: 2.25rem;
    max-width: 4rem;
    height: 2.75rem;
    padding: 0;
    border: 1px solid var(--line);
    border-radius: var(--radius-s);
    background: var(--inset);
    cursor: pointer;
  }

  button:hover {
    border-color: var(--control-line);
  }

  button[aria-pressed='true'] {
    border-color: var(--ink);
    box-shadow: inset 0 0 0 1px var(--ink);
  }

  button.cut {
    background: var(--crit-wash);
  }

  button:is(.delayed, .lossy, .flapping) {
    background: var(--warn-wash);
  }

  button.down {
    border-style: dashed;
    background: none;
  }

  span {
    color: var(--ink-soft);
    font-size: 0.6875rem;
    line-height: 1.1;
  }

  span:empty {
    display: none;
  }
</style>
