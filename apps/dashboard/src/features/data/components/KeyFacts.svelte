<script lang="ts">
  import { sizeText } from '@quorate/contract';
  import { integer } from '../../../text/notation.js';
  import { useRouter } from '../../../state/context.js';
  import { href } from '../../../state/route.js';
  import type { Found } from '../logic/kv-request.js';
  import TimeLeft from './TimeLeft.svelte';
  import { count } from '../../../text/phrases.js';

  /** `readAt` is the page time of the read, from which the expiry counts down. */
  const { found, readAt }: { found: Found; readAt: number } = $props();

  const router = useRouter();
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
      {#if found.ttlMs === undefined}never{:else}<TimeLeft until={readAt + found.ttlMs} />{/if}
      {#if found.lease !== undefined}· <a
          href={href('data', 'leases', { ...router.params, lease: String(found.lease) })}
        >
          Lease {found.lease}
        </a>{/if}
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
