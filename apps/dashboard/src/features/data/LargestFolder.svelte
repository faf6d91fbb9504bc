<script lang="ts">
  import { dominantFolder, sizeText } from '@quorate/contract';
  import { useAccess } from '../../state/context.js';
  import { href } from '../../state/route.js';
  import { visible } from '../../text/visible.js';
  import { readUsage, restMsAfterVisiting } from './state/listings.js';
  import { LiveRead } from './state/live-read.svelte.js';
  import { provideQuietStore } from './state/quiet-store.svelte.js';

  /** Names the largest folder. Finding it visits all keys, so show this only with a warning about a full store. */
  const access = useAccess();
  const mayReadAll = $derived(access.scope?.read.includes('') ?? true);
  const revision = provideQuietStore();
  const read = new LiveRead(
    () => `${revision()} ${mayReadAll}`,
    async (source) => (mayReadAll ? readUsage(source, '') : null),
    (_tookMs, usage) => restMsAfterVisiting(usage?.keys ?? 0),
  );
  const folder = $derived(read.problem ? undefined : dominantFolder(read.answer?.value));
</script>

{#if folder}
  <p data-testid="largest-folder">
    Largest folder:
    <a class="mono" href={href('data', null, { prefix: folder.prefix })}>
      {visible(folder.prefix)}
    </a>
    ({sizeText(folder.usedBytes)})
  </p>
{/if}

<style>
  a {
    color: inherit;
    overflow-wrap: anywhere;
  }
</style>
