<script lang="ts">
  import { href } from '../../../state/route.js';
  import { clock } from '../../../i18n/notation.js';
  import { useI18n } from '../../../state/context.js';

  /** A link to the Stage at a given time. */
  const { t }: { t: number } = $props();

  const i18n = useI18n();
  const words = $derived(i18n.t.timeline.happenings);
</script>

<a href={href('cluster', null, { t: String(t) })} aria-label={words.onStageAt(clock(t))}>
  {words.onStage}
</a>

<style>
  a {
    display: inline-block;
    min-height: 1.5rem;
    color: var(--ink-soft);
    font-size: var(--text-s);
    line-height: 1.5rem;
    white-space: nowrap;
  }
</style>
