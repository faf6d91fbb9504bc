<script lang="ts">
  import type { NodeStatus } from '@quorate/contract';
  import { useI18n } from '../../../state/context.js';
  import { logTail } from '../../../history/cluster/log-tail.js';

  const i18n = useI18n();

  /** The newest entries of the whole cluster, and how many of them this node has. */
  const { status, end }: { status: NodeStatus; end: number } = $props();

  const tail = $derived(logTail(status, end));
</script>

<figure data-stale>
  <ol aria-hidden="true">
    {#each tail.cells as { index, state } (index)}
      <li class={state}></li>
    {/each}
  </ol>
  <figcaption class="hidden-text">{i18n.t.cluster.logTail(tail)}</figcaption>
</figure>

<style>
  ol {
    display: flex;
    gap: 1px;
  }

  li {
    flex: 1;
    height: 12px;
    border-radius: 1.5px;
  }

  .applied {
    background: var(--ink-soft);
  }

  .committed {
    background: var(--ink-faint);
    opacity: 0.6;
  }

  .uncommitted {
    background: repeating-linear-gradient(-45deg, var(--ink-faint) 0 1px, transparent 1px 3px);
    box-shadow: inset 0 0 0 1px var(--ink-faint);
  }

  .compacted {
    background: var(--inset);
    box-shadow: inset 0 0 0 1px var(--line);
  }

  .missing {
    box-shadow: inset 0 0 0 1px var(--control-line);
  }

  .unwritten {
    background: var(--inset);
  }
</style>
