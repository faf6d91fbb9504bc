<script lang="ts">
  import { faceOf } from '../../../history/cluster/face.js';
  import { useCluster, useI18n } from '../../../state/context.js';
  import Glyph from '../../../ui/Glyph.svelte';

  /** A node in the ring. A click moves it to the other side. */
  interface Props {
    id: string;
    left: string;
    top: string;
    /** The side of the node; null while no partition is planned. */
    side: 'A' | 'B' | null;
    toggle: () => void;
  }
  const { id, left, top, side, toggle }: Props = $props();

  const cluster = useCluster();
  const i18n = useI18n();
  const node = $derived(cluster.view.nodes.find((one) => one.id === id));
  const apart = $derived(side === 'B');
</script>

<button type="button" class={{ apart }} style:left style:top aria-pressed={apart} onclick={toggle}>
  {#if node}
    <Glyph shape={faceOf(node).shape} size={13} />
  {/if}
  <span class="mono">{id}</span>
  {#if side}
    <span class="side"><span class="hidden-text">{i18n.t.chaos.partition.side}</span> {side}</span>
  {/if}
</button>

<style>
  button {
    position: absolute;
    display: grid;
    justify-items: center;
    align-content: center;
    width: 3.25rem;
    height: 3.25rem;
    padding: 0;
    border: 1.5px solid var(--control-line);
    border-radius: 50%;
    background: var(--surface);
    line-height: 1.05;
    cursor: pointer;
    translate: -50% -50%;
  }

  button:hover {
    border-color: var(--ink);
  }

  .apart {
    border: 2px dashed var(--crit);
    background: var(--crit-wash);
  }

  .mono {
    font-weight: 600;
  }

  .side {
    color: var(--ink-soft);
    font-size: 0.6875rem;
  }
</style>
