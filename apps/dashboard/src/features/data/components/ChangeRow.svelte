<script lang="ts">
  import type { HistoryItem } from '@quorate/client';
  import { useRouter } from '../../../state/context.js';
  import { clock, integer } from '../../../text/notation.js';
  import { visible } from '../../../text/visible.js';
  import { groupsAround } from '../logic/branch.js';
  import { linkTo } from '../logic/link-to.js';
  import { startOf } from '../state/previews.js';
  import EarlierValue from './EarlierValue.svelte';
  import QueueWarning from './QueueWarning.svelte';

  interface Props {
    readonly change: HistoryItem;
    /** The folder whose changes are listed; null in the history of one key. */
    readonly prefix: string | null;
    isOpen: boolean;
  }
  let { change, prefix, isOpen = $bindable() }: Props = $props();

  const verbs = {
    create: 'Created',
    overwrite: 'Overwritten',
    remove: 'Deleted',
    expire: 'Expired',
  };
  const day = new Intl.DateTimeFormat('en', { month: 'short', day: 'numeric' });
  const router = useRouter();
  const { index, time, type, key, former } = $derived(change);
  const folder = $derived(groupsAround(key).at(-1) ?? '');
  const preview = $derived.by(() => {
    if (former === null) return type === 'create' ? '' : '(value not kept)';
    if (former.encoding !== 'utf8') return 'was binary';
    return `was “${startOf(former.value.slice(0, 1_000))}”`;
  });
</script>

<details bind:open={isOpen}>
  <summary>
    <b>{verbs[type]} {visible(key.slice((prefix ?? key).length))}</b>
    <span class="note">{preview}</span>
    <span class="eyebrow" title="The time is by the node’s clock. A replayed entry has none.">
      index {integer(index)} ·
      {time === null ? 'time unknown' : `${day.format(time)}, ${clock(time).slice(0, 8)}`}
    </span>
  </summary>
  {#if isOpen}
    <div class="pane">
      {#if former}
        {#if prefix !== null}<QueueWarning {key} />{/if}
        <EarlierValue {former} onclose={() => (isOpen = false)} />
      {:else if type === 'create'}
        <p>The key did not exist before this change.</p>
      {:else}
        <p>The key had a TTL or a lease. Such values are not kept, so they cannot be restored.</p>
      {/if}
      {#if prefix !== null}
        <p class="buttons">
          <a href={linkTo({ key }, router.params)}>Open the key</a>
          {#if folder.length > prefix.length}
            <a href={linkTo({ prefix: folder }, router.params)}>Open its folder</a>
          {/if}
        </p>
      {/if}
    </div>
  {/if}
</details>

<style>
  details {
    flex: 1;
    min-width: 0;
  }

  summary {
    display: flow-root list-item;
    padding: var(--space-1);
    cursor: pointer;
  }

  .eyebrow {
    float: right;
    margin-left: var(--space-2);
  }
</style>
