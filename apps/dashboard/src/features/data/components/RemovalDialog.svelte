<script lang="ts">
  import { backend } from '../../../api/backend.js';
  import { useI18n } from '../../../state/context.js';
  import { Job } from '../state/job.svelte.js';
  import { countKeys, removePrefix, searchKeys, type Source } from '../state/kv-api.js';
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
      const consistency = isSimulated ? 'local' : 'linearizable';
      const { items } = await searchKeys(address, {
        verb: 'search',
        prefix,
        text: '',
        after: null,
        limit: 8,
        consistency,
      });
      return {
        keys: items.map(({ key }) => key),
        total: await countKeys({ address, consistency }, prefix),
      };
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
