<script lang="ts">
  import { sizeText } from '@quorate/contract';
  import { useI18n } from '../../../state/context.js';
  import { Job } from '../state/job.svelte.js';
  import type { Source } from '../state/kv-api.js';
  import { useLiveStore } from '../state/live-store.svelte.js';
  import { exportKeys, saveBackup } from '../state/transfers.js';
  import JobDialog from './JobDialog.svelte';

  interface Props {
    readonly kind: 'export' | 'backup';
    /** Suggested for an export. */
    readonly prefix: string;
    readonly onclose: () => void;
  }
  const { kind, prefix: suggested, onclose }: Props = $props();
  let prefix = $derived(suggested);

  const store = useLiveStore();
  const i18n = useI18n();
  const t = $derived(i18n.t.data);
  const job = new Job();
  const start = $derived({
    label: t.download,
    isPossible: true,
    run: (source: Source) =>
      job.run(kind === 'export' ? exportKeys(source, prefix) : saveBackup(source), 'read'),
  });

  function describe(progress: number): string {
    if (job.state === 'stopped' || job.state === 'failed') return t.notSaved;
    return t.received(kind === 'export' ? t.keyCount(progress) : sizeText(progress));
  }
</script>

<JobDialog title={t[`${kind}Title`]} {job} {describe} {start} {onclose}>
  <p class="note">{t[`${kind}Hint`]}</p>
  {#if kind === 'export'}
    <label class="field">
      {t.exportPrefix}<input
        bind:value={prefix}
        placeholder={t.allKeys}
        autocapitalize="off"
        spellcheck="false"
      />
    </label>
  {/if}
  {#if store.source?.consistency === 'local'}<p class="warning">
      {t.localCopy(store.source.address.id)}
    </p>{/if}
</JobDialog>
