<script lang="ts">
  import Glyph from '../../../ui/Glyph.svelte';
  import type { NodeView } from '../../../history/cluster/cluster-view.js';
  import { faceOf } from '../../../history/cluster/face.js';
  import { href } from '../../../state/route.js';
  import { useI18n } from '../../../state/context.js';

  /** The header of a node's column, with a link to its page. */
  const { node }: { node: NodeView } = $props();

  const i18n = useI18n();
  const t = $derived(i18n.t.nodes);
  const face = $derived(faceOf(node));
</script>

<a href={href('nodes', node.id)}>
  <Glyph shape={face.shape} />
  <span class="mono">{node.id}</span>
</a>
<p>{i18n.t.cluster.faces[face.word]}</p>
{#if node.liveness !== 'live'}
  <p class="age">{node.ageMs === null ? t.neverHeard : i18n.t.cluster.lastWord(node.ageMs)}</p>
{/if}

<style>
  a {
    display: inline-flex;
    align-items: center;
    gap: var(--space-2);
    min-height: 1.5rem;
    color: var(--ink);
    font-size: var(--text-l);
    font-weight: 650;
  }

  p {
    color: var(--ink-soft);
    font-size: var(--text-s);
  }

  .age {
    color: var(--ink-faint);
    font-style: italic;
  }
</style>
