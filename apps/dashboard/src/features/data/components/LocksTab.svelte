<script lang="ts">
  import { type Lock, LockList, type LockRequester } from '@quorate/contract';
  import { action } from '../../../actions/action.js';
  import { problemOf } from '../../../api/failure.js';
  import { evictHolder } from '../../../api/node-api.js';
  import { integer } from '../../../text/notation.js';
  import { useRouter } from '../../../state/context.js';
  import { href } from '../../../state/route.js';
  import { visible } from '../../../text/visible.js';
  import ActionButton from '../../../ui/ActionButton.svelte';
  import { verbatim } from '../../../ui/verbatim.js';
  import { readJson, type Source } from '../state/kv-api.js';
  import { useLiveStore } from '../state/live-store.svelte.js';
  import { useWhyNot } from '../state/why-not.js';
  import AndMore from './AndMore.svelte';
  import PagedTable from './PagedTable.svelte';
  import { failureText } from '../../../text/failure.js';

  /** Characters of a request's value that are shown. */
  const previewLength = 80;
  const router = useRouter();
  const store = useLiveStore();
  const whyNot = useWhyNot('operator');
  const prefix = $derived(router.params.lock ?? '');
  const listed = $derived(store.root.startsWith(prefix) ? store.root : prefix);
  let failure = $state<string | null>(null);

  /** Names the token, so that it cannot end the grant of a holder that the user has not seen. */
  async function evict({ name, token }: Lock): Promise<void> {
    if (!store.source) return;
    try {
      const { existed } = await evictHolder(store.source.address, name, token);
      failure = existed ? null : `That holder no longer had ${visible(name)}. Nothing was changed.`;
    } catch (error) {
      failure = failureText(problemOf(error, 'change'));
    }
    store.refresh();
  }

  function release(lock: Lock) {
    const impact =
      `Takes the lock from lease ${lock.lease}${lock.waiters > 0 ? ' and gives it to the first waiter' : ''}. ` +
      `The holder may still be working: only writes that are fenced with its token ${lock.token} are rejected.`;
    return action({
      id: `release:${lock.token}:${lock.name}`,
      group: 'data',
      label: 'Release',
      name: `Release ${visible(lock.name)}`,
      loses: true,
      unavailable: whyNot(),
      confirm: { grade: 'dialog', name: 'Release', impact, whatIf: null, word: '' },
      run: () => void evict(lock),
    });
  }
</script>

{#snippet requester({ lease, owner, value, encoding }: LockRequester)}
  {#if encoding === 'utf8' && value !== ''}
    <span class="mono" title={value}>
      {value.slice(0, previewLength)}
    </span>
    ·
  {/if}
  <a href={href('data', 'leases', { ...router.params, lease: String(lease) })}>Lease {lease}</a>
  {#if owner !== undefined}<span class="note">owned by {owner}</span>{/if}
{/snippet}

<div class="card pane">
  <label class="field">
    <input
      type="search"
      value={prefix}
      aria-label="Name prefix"
      placeholder="Name prefix"
      {...verbatim}
      oninput={({ currentTarget: { value } }) => router.set({ lock: value === '' ? null : value })}
    />
  </label>
  {#if failure !== null}<p class="warning" role="alert">{failure}</p>{/if}
  {#key listed}
    <PagedTable
      name="Locks"
      columns={['Lock', 'Holder', 'Fencing token', 'Waiters', 'Action']}
      read={(source: Source, after: string) =>
        readJson(source, '/locks', LockList, { prefix: listed, after })
      }
      idOf={({ name }: Lock) => name}
      empty={
        listed === ''
          ? 'No lock is held. A lock appears here while a client holds it.'
          : 'No such lock is held.'
      }
    >
      {#snippet row(lock: Lock)}
        <tr>
          <th scope="row" class="mono">{visible(lock.name)}</th>
          <td data-field="holder" data-name="Holder">
            {@render requester(lock)}
          </td>
          <td data-field="token" data-name="Token">{lock.token}</td>
          <td data-field="waiters" data-name="Waiters">
            {#if lock.queue.length > 0}
              <ol>
                {#each lock.queue as waiter (`${waiter.lease}:${waiter.request}`)}
                  <li>{@render requester(waiter)}</li>
                {/each}
              </ol>
              <AndMore all={lock.waiters} shown={lock.queue} />
            {:else}
              {integer(lock.waiters)}
            {/if}
          </td>
          <td class="action"><ActionButton action={release(lock)} /></td>
        </tr>
      {/snippet}
    </PagedTable>
  {/key}
  {#if whyNot()}<p class="note">Release: {whyNot()}</p>{/if}
</div>

<style>
  .field {
    max-width: 24rem;
  }

  ol {
    line-height: 1.5rem;
    list-style: decimal inside;
  }

  a,
  .action {
    white-space: nowrap;
  }

  /* The name and the waiters get lines of their own. */
  @media (max-width: 40rem) {
    tr {
      display: grid;
      grid-template-columns: 1fr 4.5rem 5.75rem;
    }

    th {
      grid-column: 1 / -1;
      margin-bottom: -0.5rem;
    }

    [data-field='waiters'] {
      order: 1;
      grid-column: 1 / -1;
      margin-top: -0.5rem;
    }
  }
</style>
