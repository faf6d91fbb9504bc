<script lang="ts">
  import { QuotaParts, sizeText } from '@quorate/contract';
  import { count } from '../../../text/phrases.js';
  import { groupsAround } from '../logic/branch.js';
  import { readUsage, restMsAfterVisiting } from '../state/listings.js';
  import { LiveRead } from '../state/live-read.svelte.js';
  import { useLiveStore } from '../state/live-store.svelte.js';
  import { useWhyNot } from '../state/why-not.js';
  import PaneHead from './PaneHead.svelte';
  import RemovalDialog from './RemovalDialog.svelte';
  import SizeTable from './SizeTable.svelte';

  interface Props {
    /** Empty for all keys. */
    readonly prefix: string;
    readonly go: (target: { readonly prefix?: string }) => void;
  }
  /** What fills a group, or the whole store. */
  const { prefix, go }: Props = $props();

  const partNames = QuotaParts.keyof().options;
  const partLabels = {
    keys: 'Keys',
    leases: 'Leases',
    locks: 'Locks',
    states: 'States',
    results: 'Kept results',
  };
  const minRestMs = 500;
  const store = useLiveStore();
  const whyNot = useWhyNot();
  const removal = $derived(prefix === '' ? 'Delete all keys' : `Delete all keys in ${prefix}`);
  let isRemoving = $state(false);

  const read = new LiveRead(
    // The quota also changes without a key.
    () => store.revisionOf(groupsAround(prefix).at(-1) ?? '') + (prefix ? 0 : store.logRevision),
    (source) => readUsage({ ...source, consistency: 'local' }, prefix),
    (_tookMs, { keys }) => minRestMs + restMsAfterVisiting(keys),
  );
  const usage = $derived(read.problem ? undefined : read.answer?.value);
</script>

<article class="pane" aria-labelledby="key-title" data-testid="group">
  <PaneHead name={prefix} {go} />
  <p class="total">
    <span data-field="count">{usage ? count(usage.keys, 'key') : '…'}</span>
    {#if usage?.usedBytes}· {sizeText(usage.usedBytes)}{/if}
  </p>
  <p class="note">
    {whyNot(prefix) ??
      'Sizes as the quota counts them: value, name, expiry and 48 bytes for each key.'}
  </p>
  {#if usage?.quota}
    {@const { largestFolders = [], largestKeys = [], usedBytes = 0, quota } = usage}
    {@const rest = largestFolders.reduce((left, folder) => left - folder.usedBytes, usedBytes)}
    {@const others = { label: 'Other keys', usedBytes: rest < usedBytes ? rest : 0 }}
    {#if prefix === '' && quota.usedBytes > quota.parts.keys}
      {@const parts = partNames.map((name) => ({
        label: partLabels[name],
        usedBytes: quota.parts[name],
      }))}
      <SizeTable
        title="The {sizeText(quota.usedBytes)} in the quota"
        total={quota.usedBytes}
        {parts}
      />
    {/if}
    <SizeTable title="Largest folders" total={usedBytes} parts={[...largestFolders, others]} />
    <SizeTable title="Largest keys" total={usedBytes} parts={largestKeys} />
  {/if}
  <p>
    <button
      type="button"
      class="button danger"
      disabled={whyNot(prefix) !== null}
      onclick={() => (isRemoving = true)}
    >
      {removal}…
    </button>
  </p>
</article>

{#if isRemoving}<RemovalDialog title={removal} {prefix} onclose={() => (isRemoving = false)} />{/if}

<style>
  .total {
    font-size: var(--text-xl);
    font-weight: 600;
  }
</style>
