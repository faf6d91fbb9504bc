<script lang="ts">
  import { isWithin, sizeText } from '@quorate/contract';
  import { type CheckedImport, checkImport, itemsIn } from '@quorate/transfer';
  import { isQueueKey } from '@quorate/job-admin';
  import { problemOf } from '../../../api/failure.js';
  import { useAccess, useCluster } from '../../../state/context.js';
  import { integer } from '../../../text/notation.js';
  import { count } from '../../../text/phrases.js';
  import { visible } from '../../../text/visible.js';
  import { Job } from '../state/job.svelte.js';
  import { useKeySearch } from '../state/key-search.svelte.js';
  import type { Source } from '../state/kv-api.js';
  import { importKeys, maxFileBytes } from '../state/transfers.js';
  import JobDialog from './JobDialog.svelte';
  import KeySample from './KeySample.svelte';
  import QueueWarning from './QueueWarning.svelte';
  import { failureText } from '../../../text/failure.js';

  const { onclose }: { onclose: () => void } = $props();

  const sampleSize = 5;
  const access = useAccess();
  const cluster = useCluster();
  const search = useKeySearch();
  const job = new Job();
  let input = $state.raw<CheckedImport | null>(null);
  let refusal = $state<string | null>(null);
  const total = $derived(input?.total ?? 0);
  /** The nodes would reject this key only after others had been overwritten. */
  const forbidden = $derived.by(() => {
    const prefixes = access.scope?.write;
    return input && prefixes && findKey(input, (key) => !isWithin(prefixes, key));
  });
  const start = $derived({
    label: input ? `Import ${count(total, 'key')}` : 'Import keys',
    isPossible: total > 0 && !forbidden,
    loses: true,
    async run(source: Source) {
      if (input) await job.run(importKeys(source, cluster, input), 'change');
      if (!input || job.state !== 'done' || search.text === '') return;
      for (const { key, value } of itemsIn(input.text)) search.update(key, value);
    },
  });

  async function check(file: File | undefined): Promise<void> {
    input = null;
    refusal =
      file && file.size > maxFileBytes
        ? `The file has more than ${sizeText(maxFileBytes)}. Use the command line: npx quorate import FILE`
        : null;
    if (!file || refusal !== null) return;
    try {
      input = checkImport(new Uint8Array(await file.arrayBuffer()));
    } catch (error) {
      refusal = `${file.name}, ${failureText(problemOf(error, 'read'))}`;
    }
  }

  function firstKeys({ text }: CheckedImport): string[] {
    const keys: string[] = [];
    for (const { key } of itemsIn(text)) if (keys.push(key) === sampleSize) break;
    return keys;
  }

  function findKey({ text }: CheckedImport, matches: (key: string) => boolean): string | null {
    for (const { key } of itemsIn(text)) if (matches(key)) return key;
    return null;
  }
</script>

<JobDialog
  title="Import keys"
  {job}
  {total}
  describe={(keys: number) => `${integer(keys)} of ${count(total, 'key')} imported.`}
  {start}
  {onclose}
>
  <label class="field">
    A file from quorate export, etcdctl get -w json or Consul's /v1/kv/?recurse<input
      type="file"
      onchange={({ currentTarget }) => check(currentTarget.files?.[0])}
    />
  </label>
  {#if refusal !== null}<p class="problem" role="alert">{refusal}</p>{/if}
  {#if forbidden}
    <p class="problem" role="alert">
      Your token writes only under {access.scope?.write.map(visible).join(', ')}, but the file has
      “{visible(forbidden)}”. Remove such keys from the file, or use another token.
    </p>
  {/if}
  {#if input}
    <KeySample keys={firstKeys(input)} {total} />
    <QueueWarning hasQueue={findKey(input, isQueueKey) !== null} />
    {#each input.warnings as warning (warning)}<p class="warning" role="status">{warning}</p>{/each}
  {/if}
  <p class="note">
    Keys with the same names are overwritten. Only values that the history still has can be
    restored.
  </p>
</JobDialog>
