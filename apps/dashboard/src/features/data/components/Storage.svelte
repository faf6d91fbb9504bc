<script lang="ts">
  import { almostFullFrom, type QuotaStatus, usedShare } from '@quorate/contract';
  import { fullPrefixesOf, storeUse } from '../../../history/cluster/store-use.js';
  import { useRouter } from '../../../state/context.js';
  import { count, firstAndRestAre, list } from '../../../text/phrases.js';
  import Dialog from '../../../ui/Dialog.svelte';
  import LargestFolder from '../LargestFolder.svelte';
  import { liveLimits } from '../state/listings.js';
  import { useLiveStore } from '../state/live-store.svelte.js';
  import PrefixLimits from './PrefixLimits.svelte';
  import Quota from './Quota.svelte';
  import Usage from './Usage.svelte';

  /** The quota bar and one line about prefix limits. Both open a dialog with the details. */
  const { quota }: { quota: QuotaStatus | undefined } = $props();

  const router = useRouter();
  const store = useLiveStore();
  // A limit also changes without a key.
  const read = liveLimits(() => store.logRevision);
  const limits = $derived((read.problem ? null : read.answer?.value) ?? []);
  const warning = $derived.by(() => {
    const full = fullPrefixesOf(limits);
    if (full.length > 0) return firstAndRestAre(full, 'full');
    const almostFull = limits.filter(storeUse).map(({ prefix }) => prefix);
    return almostFull.length > 0 ? firstAndRestAre(almostFull, 'almost full') : null;
  });
  const open = () => router.set({ show: 'storage' });
</script>

{#if limits.length > 0}
  <p class="limits" data-testid="limits">
    {#if warning}<span class="warning" title={warning}>{warning}</span>{/if}
    <button type="button" class="button" aria-haspopup="dialog" onclick={open}>
      {count(limits.length, 'prefix limit')}
    </button>
  </p>
{/if}
{#if quota}
  <Quota {...quota} onclick={open} />
  {#if usedShare(quota) >= almostFullFrom}<LargestFolder />{/if}
{/if}
{#if router.params.show === 'storage'}
  <Dialog title="Storage" onclose={() => router.set({ show: null })}>
    <div class="pane" style:padding="0">
      <PrefixLimits all={limits} />
      <Usage prefix={store.root} />
      {#if quota?.cause}<p class="note">The quota is set by {list(quota.cause.members)}.</p>{/if}
    </div>
  </Dialog>
{/if}

<style>
  .limits {
    display: flex;
    align-items: center;
    gap: var(--space-2);
    min-width: 0;
    white-space: nowrap;
  }

  span {
    overflow: hidden;
    text-overflow: ellipsis;
  }
</style>
