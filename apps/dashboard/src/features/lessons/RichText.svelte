<script lang="ts">
  import { useI18n } from '../../state/context.js';
  import { href } from '../../state/route.js';
  import { piecesOf } from './rich-text.js';
  import type { Cast } from './scene.js';

  /** A text of a lesson. */
  const { text, cast }: { text: string; cast: Cast | null } = $props();
  const i18n = useI18n();
</script>

{#each piecesOf(text, cast, i18n.t) as { text: words, kind, page }, at (at)}{#if page}<a
      href={href(page)}
    >
      {words}
    </a>{:else if kind === 'label'}<b>{words}</b>{:else if kind === 'term'}<em>
      {words}
    </em>{:else}{words}{/if}{/each}

<style>
  a {
    color: inherit;
  }
</style>
