<script lang="ts">
  import { sizeText } from '@quorate/contract';
  import { useCluster, useRouter } from '../../../state/context.js';
  import { count } from '../../../text/phrases.js';
  import { verbatim } from '../../../ui/verbatim.js';
  import { Job } from '../state/job.svelte.js';
  import type { Source } from '../state/kv-api.js';
  import { useLiveStore } from '../state/live-store.svelte.js';
  import { exportKeys, maxFileBytes, saveBackup } from '../state/transfers.js';
  import JobDialog from './JobDialog.svelte';

  interface Props {
    readonly kind: 'export' | 'backup';
    /** Suggested for an export. */
    readonly prefix: string;
    readonly onclose: () => void;
  }
  const { kind, prefix: suggested, onclose }: Props = $props();
  let prefix = $derived(suggested);

  const cluster = useCluster();
  const router = useRouter();
  const store = useLiveStore();
  const job = new Job();
  let exportedBytes = $state(0);
  const start = $derived({
    label: 'Download',
    isPossible: true,
    run: (source: Source) =>
      job.run(
        kind === 'export'
          ? exportKeys(source, cluster, prefix, (bytes) => (exportedBytes = bytes))
          : saveBackup(source),
        'read',
      ),
  });

  function describe(progress: number): string {
    if (job.state === 'stopped' || job.state === 'failed') return 'No file was saved.';
    const received = `${kind === 'export' ? count(progress, 'key') : sizeText(progress)} received.`;
    return exportedBytes > maxFileBytes
      ? `${received} The file has more than ${sizeText(maxFileBytes)}, so this page cannot import it. Use the command line: npx quorate import FILE`
      : received;
  }
</script>

<JobDialog
  title={kind === 'export' ? 'Export keys' : 'Download a backup'}
  {job}
  {describe}
  {start}
  {onclose}
>
  {#if kind === 'export'}
    <p class="note">
      Keys, values and TTLs as JSON Lines, for an import. Writes during the export may be included
      in part.
    </p>
    <p class="note">
      Leases are not exported. After an import, a key that had one expires when the lease's
      remaining time is over, because nothing renews it.
    </p>
    <label class="field">
      Key prefix<input bind:value={prefix} placeholder="All keys" {...verbatim} />
    </label>
    {#if router.params.q}
      <p class="warning">The export ignores your search, and includes all keys with this prefix.</p>
    {/if}
  {:else}
    <p class="note">
      The whole store at one log index. Check the file with <code>npx quorate verify FILE</code>. To
      restore it, see <code>npx quorate restore --help</code>.
    </p>
  {/if}
  {#if store.source?.consistency === 'local'}
    <p class="warning">
      This is the local copy of {store.source.address.id}. It may lack the latest writes.
    </p>
  {/if}
</JobDialog>
