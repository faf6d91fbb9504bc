<script lang="ts">
  import { bytes, integer } from '../../../i18n/notation.js';
  import type { Found } from '../logic/kv-exchange.js';
  import type { Answer } from '../state/open-key.svelte.js';
  import { useI18n } from '../../../state/context.js';

  /** Where a value comes from: entry, version, node and consistency. */
  const { answer, found }: { answer: Answer; found: Found } = $props();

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
    <dd title={t.bytes(found.value.length)}>{bytes(found.value.length)}</dd>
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
