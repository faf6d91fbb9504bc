<script lang="ts">
  import { QuotaParts, sizeText } from '@quorate/contract';
  import { groupsAround } from '../logic/branch.js';
  import { readUsage, restMsAfterVisiting } from '../state/listings.js';
  import { LiveRead } from '../state/live-read.svelte.js';
  import { useLiveStore } from '../state/live-store.svelte.js';
  import ReadProblem from './ReadProblem.svelte';
  import SizeTable from './SizeTable.svelte';

  /** What fills a folder, or the whole store. The node visits every key for this, so show it only on request. */
  const { prefix }: { prefix: string } = $props();

  const partNames = QuotaParts.keyof().options;
  const partLabels = {
    keys: 'Keys',
    leases: 'Leases',
    locks: 'Locks',
    states: 'States',
    results: 'Idempotency results',
  };
  const minRestMs = 500;
  const store = useLiveStore();

  const read = new LiveRead(
    // The quota also changes without a key.
    () => store.revisionOf(groupsAround(prefix).at(-1) ?? '') + (prefix ? 0 : store.logRevision),
    (source) => readUsage({ ...source, consistency: 'local' }, prefix),
    (_tookMs, { keys }) => minRestMs + restMsAfterVisiting(keys),
  );
  const usage = $derived(read.problem ? undefined : read.answer?.value);
</script>

{#if usage}
  {const { largestFolders, largestKeys, usedBytes, quota } = $derived(usage)}
  {const rest = $derived(
    largestFolders.reduce((left, folder) => left - folder.usedBytes, usedBytes),
  )}
  {const others = $derived({ label: 'Other keys', usedBytes: rest < usedBytes ? rest : 0 })}
  {#if prefix === '' && quota.usedBytes > quota.parts.keys}
    {const parts = $derived(
      partNames.map((name) => ({
        label: partLabels[name],
        usedBytes: quota.parts[name],
      })),
    )}
    <SizeTable
      title="The {sizeText(quota.usedBytes)} in the quota"
      total={quota.usedBytes}
      {parts}
    />
  {/if}
  <SizeTable title="Largest folders" total={usedBytes} parts={[...largestFolders, others]} />
  <SizeTable title="Largest keys" total={usedBytes} parts={largestKeys} />
  <p class="note">
    {sizeText(usedBytes)} in keys, as the quota counts them: value, name, expiry and 48 bytes for
    each key.
  </p>
{:else if read.problem}
  <ReadProblem problem={read.problem} again={store.refresh} />
{:else}
  <p class="note">Reading…</p>
{/if}
