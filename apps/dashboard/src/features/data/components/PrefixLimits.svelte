<script lang="ts">
  import { type PrefixLimit, sizeText, usedShare } from '@quorate/contract';
  import { storeUse } from '../../../history/cluster/store-use.js';
  import { useRouter } from '../../../state/context.js';
  import { visible } from '../../../text/visible.js';
  import { linkTo } from '../logic/link-to.js';
  import UseBar from './UseBar.svelte';

  /** Each limited prefix with its use. Shows nothing if there is no limit. */
  const { all }: { all: readonly PrefixLimit[] } = $props();

  const marks = { 'almost-full': 'Almost full', full: 'Full' };
  const router = useRouter();
  const isAlmostFull = (limit: PrefixLimit) => storeUse(limit) !== null;
  // Otherwise in key order, so that the items do not move with each write.
  const limits = $derived(
    all.toSorted((a, b) => Number(isAlmostFull(b)) - Number(isAlmostFull(a))),
  );

  function useText(limit: PrefixLimit): string {
    const used = `${limit.isCounting ? 'At least ' : ''}${sizeText(limit.usedBytes)}`;
    if (limit.limitBytes === null) return `${used}; no limit while the store has no quota`;
    const share = limit.limitBytes > 0 ? ` (${Math.floor(100 * usedShare(limit))} %)` : '';
    return `${used} of ${sizeText(limit.limitBytes)}${share}`;
  }

  function originText({ percent, source }: PrefixLimit): string {
    const share = percent === null ? '' : ` to ${percent} % of the quota`;
    return `Set by ${source === 'option' ? 'the application' : 'an operator'}${share}`;
  }
</script>

{#if limits.length > 0}
  <section aria-labelledby="limits-title">
    <h3 id="limits-title" class="eyebrow">Prefix limits</h3>
    <ul>
      {#each limits as limit (limit.prefix)}
        {const use = $derived(storeUse(limit))}
        <li class={{ warning: use }} title={originText(limit)}>
          <p>
            <a class="mono" href={linkTo({ prefix: limit.prefix }, router.params)}>
              {visible(limit.prefix)}
            </a>
            {#if use}<b>{marks[use.kind]}</b>{/if}
          </p>
          <p><UseBar share={usedShare(limit)} /> {useText(limit)}</p>
        </li>
      {/each}
    </ul>
    {#if limits.some(isAlmostFull)}
      <p class="note">
        A full prefix rejects writes that add data. Remove keys, or raise its limit with
        <code>npx quorate limit set PREFIX SIZE</code>.
      </p>
    {/if}
  </section>
{/if}

<style>
  section {
    display: grid;
    gap: var(--space-2);
  }

  /* It ends within a row, which shows that the list scrolls. */
  ul {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(100%, 18rem), 1fr));
    gap: var(--space-2) var(--space-4);
    max-height: 8lh;
    margin: 0;
    padding: 0;
    overflow-y: auto;
    list-style: none;
    overflow-wrap: anywhere;
  }

  b {
    margin-left: var(--space-2);
    font-weight: 600;
  }
</style>
