<script lang="ts">
  import { sizeText } from '@quorate/contract';
  import { integer } from '../../../i18n/notation.js';
  import { useI18n, useRouter } from '../../../state/context.js';
  import { href } from '../../../state/route.js';
  import type { Found } from '../logic/kv-request.js';
  import type { Reading } from '../state/live-read.svelte.js';
  import TimeLeft from './TimeLeft.svelte';

  /** Where a value comes from: entry, version, node and consistency. */
  const { answer, found }: { answer: Reading<unknown>; found: Found } = $props();

  const router = useRouter();
  const i18n = useI18n();
  const t = $derived(i18n.t.data);
  const { address, consistency } = $derived(answer.source);
</script>

<dl>
  <div>
    <dt>{t.facts.written}</dt>
    <dd data-field="index" data-value={found.index}>{integer(found.index)}</dd>
  </div>
  <div>
    <dt>{t.facts.created}</dt>
    <dd>{integer(found.createdIndex)}</dd>
  </div>
  <div>
    <dt>{t.facts.version}</dt>
    <dd data-field="version">{t.versionOf(found.version)}</dd>
  </div>
  <div>
    <dt>{t.facts.size}</dt>
    <dd title={t.bytes(found.value.length)}>{sizeText(found.value.length)}</dd>
  </div>
  <div>
    <dt>{t.expires}</dt>
    <dd data-field="expiry">
      {#if found.ttlMs === undefined}{t.expiry.never}{:else}<TimeLeft
          until={answer.at + found.ttlMs}
        />{/if}
      {#if found.lease !== undefined}· <a
          href={href('data', 'leases', { ...router.params, lease: String(found.lease) })}
        >
          {t.lease(found.lease)}
        </a>{/if}
    </dd>
  </div>
  <div>
    <dt>{t.facts.read}</dt>
    <dd>{t.readAt(address.id, consistency, answer.tookMs)}</dd>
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
