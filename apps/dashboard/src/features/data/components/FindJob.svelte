<script lang="ts">
  import { type ListedJob, ManagedQueue, type QueueAddress } from '@quorate/job-admin';
  import { withClient } from '../../../api/request.js';
  import { useRouter } from '../../../state/context.js';
  import { verbatim } from '../../../ui/verbatim.js';
  import type { Source } from '../state/kv-api.js';
  import PagedTable from './PagedTable.svelte';
  import QueueJob, { columns } from './QueueJob.svelte';

  type Match = { queue: QueueAddress; job: ListedJob };
  /** Searches these queues of `quorate/queue` for the id in the page's address. */
  const { queues }: { queues: readonly QueueAddress[] } = $props();

  const router = useRouter();
  const id = $derived(router.params.job ?? '');
  let typed = $derived(id);
  let searches = $state(0);

  function onsubmit(event: SubmitEvent): void {
    event.preventDefault();
    router.set({ job: typed || null });
    searches++;
  }

  function read({ address }: Source) {
    return withClient(address, async (db) => {
      const items: Match[] = [];
      for (const queue of queues) {
        const managed = new ManagedQueue(db, queue);
        // A pasted id often ends with a space, but an id may also contain one.
        const job = (await managed.find(id)) ?? (await managed.find(id.trim()));
        if (job) items.push({ queue, job });
      }
      return { items, next: null };
    });
  }
</script>

<form class="buttons" role="search" {onsubmit}>
  <label class="field" style:flex="0 1 18rem" style:max-width="75%">
    Find a job by its id
    <input type="search" {...verbatim} bind:value={typed} />
  </label>
  <button class="button">Find</button>
</form>
{#if id}
  {#key `${searches} ${id}`}
    <PagedTable
      name="Jobs"
      {columns}
      {read}
      isLive={false}
      idOf={({ queue, job }: Match) => queue.prefix + job.cursor}
      empty="No job of quorate/queue has this id here. A job is removed when it has succeeded."
    >
      {#snippet row(match: Match)}<QueueJob {...match} namesQueue />{/snippet}
    </PagedTable>
  {/key}
{/if}
