<script lang="ts">
  import { backend } from '../../../api/backend.js';
  import { useAccess } from '../../../state/context.js';
  import { useLiveStore } from '../state/live-store.svelte.js';
  import { useWhyNoSource, useWhyNot } from '../state/why-not.js';
  import DownloadDialog from './DownloadDialog.svelte';
  import ImportDialog from './ImportDialog.svelte';

  const { prefix }: { prefix: string } = $props();

  const access = useAccess();
  const store = useLiveStore();
  const whyNot = useWhyNot();
  const whyNoSource = useWhyNoSource();
  const labels = { import: 'Import…', export: 'Export…', backup: 'Backup…' };
  type Kind = keyof typeof labels;
  const kinds: Kind[] = backend().isSimulated
    ? ['import', 'export']
    : ['import', 'export', 'backup'];
  let open = $state<Kind | null>(null);
  const onclose = () => (open = null);
  const reasons = $derived({
    import: whyNot(),
    export: null,
    backup: access.scope && 'A scoped token gets no messages, log entries or backups.',
  });
</script>

<div class="buttons">
  {#each kinds as kind (kind)}
    {const reason = $derived(store.source === null ? whyNoSource() : reasons[kind])}
    <button
      type="button"
      class="button"
      disabled={reason !== null}
      title={reason}
      onclick={() => (open = kind)}
    >
      {labels[kind]}
    </button>
  {/each}
</div>
{#if open === 'import'}
  <ImportDialog {onclose} />
{:else if open !== null}
  <DownloadDialog kind={open} {prefix} {onclose} />
{/if}
