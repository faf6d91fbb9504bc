<script lang="ts">
  import { sizeText } from '@quorate/contract';
  import { integer } from '../../../text/notation.js';
  import { useRouter } from '../../../state/context.js';
  import { href } from '../../../state/route.js';
  import type { Found } from '../logic/kv-request.js';
  import { readListed } from '../state/kv-api.js';
  import { LiveRead } from '../state/live-read.svelte.js';
  import { useLiveStore } from '../state/live-store.svelte.js';
  import TimeLeft from './TimeLeft.svelte';
  import { count } from '../../../text/phrases.js';

  /** `readAt` is the page time of the read, from which the expiry counts down. */
  const { key, found, readAt }: { key: string; found: Found; readAt: number } = $props();

  const router = useRouter();
  const store = useLiveStore();
  const listed = new LiveRead(
    () => store.expiryRevision,
    (source) => readListed(source, key),
  );
  /** From the later of the two reads. */
  const { ttlMs, lease, at } = $derived.by(() => {
    const { value, at: listedAt = 0 } = listed.answer ?? {};
    return value?.index === found.index && listedAt >= readAt
      ? { ...value, at: listedAt }
      : { ...found, at: readAt };
  });
</script>

<dl>
  <div>
    <dt>Committed at index</dt>
    <dd data-field="index" data-value={found.index}>{integer(found.index)}</dd>
  </div>
  <div>
    <dt>Created at index</dt>
    <dd>{integer(found.createdIndex)}</dd>
  </div>
  <div>
    <dt>Version</dt>
    <dd data-field="version">
      {found.version === 1 ? '1, never changed' : integer(found.version)}
    </dd>
  </div>
  <div>
    <dt>Size</dt>
    <dd title={count(found.value.length, 'byte')}>{sizeText(found.value.length)}</dd>
  </div>
  <div>
    <dt>Expires</dt>
    <dd data-field="expiry">
      {#if ttlMs === undefined}never{:else}<TimeLeft until={at + ttlMs} />{/if}
      {#if lease !== undefined}
        ·
        <a href={href('data', 'leases', { ...router.params, lease: String(lease) })}>
          Lease {lease}
        </a>
      {/if}
    </dd>
  </div>
</dl>

<style>
  dl {
    display: flex;
    flex-wrap: wrap;
    gap: var(--space-2) var(--space-5);
  }

  dt {
    color: var(--ink-faint);
    font-size: var(--text-s);
  }

  dd {
    font-weight: 500;
  }
</style>
