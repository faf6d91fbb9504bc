<script lang="ts">
  import { KeyCount, KeySearch } from '@quorate/contract';
  import { backend } from '../../../api/backend.js';
  import { useI18n } from '../../../state/context.js';
  import { Job } from '../state/job.svelte.js';
  import { readJson, removePrefix, type Source } from '../state/kv-api.js';
  import { LiveRead } from '../state/live-read.svelte.js';
  import JobDialog from './JobDialog.svelte';
  import KeySample from './KeySample.svelte';

  const { prefix, onclose }: { prefix: string; onclose: () => void } = $props();

  /** To delete more keys than this, the user must type their number. */
  const typedAbove = 100;
  const { isSimulated } = backend();
  const i18n = useI18n();
  const t = $derived(i18n.t.data);
  const job = new Job();
  // Read once: a number that keeps changing could not be typed.
  const extent = new LiveRead(
    () => 0,
    async ({ address }) => {
      const source = { address, consistency: isSimulated ? 'local' : 'linearizable' } as const;
      const first = { prefix, keysOnly: 'true', limit: '8' };
      const { items } = await readJson(source, '/kv', KeySearch, first);
      const count = await readJson(source, '/kv', KeyCount, { prefix, count: 'true' });
      return { keys: items.map(({ key }) => key), total: count.keys };
    },
  );
  const total = $derived(extent.answer?.value.total ?? 0);
  const mustType = $derived(total > typedAbove && !isSimulated);
  let typed = $state('');
  const start = $derived({
    label: t.removeAll(total),
    isPossible: total > 0 && (!mustType || typed.trim() === String(total)),
    loses: true,
    run: ({ address }: Source) => job.run(removePrefix(address, prefix), 'change'),
  });
</script>

<JobDialog title={t.removeTitle(prefix)} {job} {total} describe={t.removed} {start} {onclose}>
  {#if extent.answer}
    <p>{t.removeCount(total)}</p>
    <KeySample {...extent.answer.value} />
  {:else}
    <p role="status">{extent.problem ? i18n.t.failure.explain(extent.problem) : t.reading}</p>
  {/if}
  {#if mustType}
    <label class="field">
      {t.typeCount(total)}<input bind:value={typed} inputmode="numeric" autocomplete="off" />
    </label>
  {/if}
</JobDialog>
