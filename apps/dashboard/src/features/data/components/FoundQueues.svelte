<script lang="ts">
  import { useAccess, useRouter } from '../../../state/context.js';
  import { verbatim } from '../../../ui/verbatim.js';
  import { useLiveStore } from '../state/live-store.svelte.js';
  import { liveSearch } from '../state/queues.js';
  import FindJob from './FindJob.svelte';
  import QueueTable from './QueueTable.svelte';
  import ReadProblem from './ReadProblem.svelte';

  const { within }: { within: string } = $props();

  const [access, router, store] = [useAccess(), useRouter(), useLiveStore()];
  const prefixes = $derived(within ? [within] : (access.scope?.read ?? ['']));
  const search = liveSearch(
    () => prefixes,
    () => store.logRevision,
  );
  const found = $derived(search.answer?.value);
</script>

{#if found?.isComplete === false}
  <p class="warning" role="status">
    The search has reached its limit, so there may be more queues.
  </p>
{/if}
{#if found?.isComplete === false || within}
  <label class="field">
    Search only under this prefix
    <input
      value={within}
      {...verbatim}
      onchange={({ currentTarget }) => router.set({ within: currentTarget.value })}
    />
  </label>
{/if}
{#if found?.queues.length}
  <QueueTable queues={found.queues} />
  {const own = $derived(found.queues.filter(({ kind }) => kind === 'quorate'))}
  <p class="note">
    {#if own.length > 0}Click a number to see its jobs.{/if}
    A job between two attempts is delayed.
    {#if own.length < found.queues.length}
      For the jobs of BullMQ, use
      <a href="https://github.com/felixmosh/bull-board" target="_blank" rel="noreferrer">
        Bull Board
      </a>.
    {/if}
  </p>
  {#if own.length > 0}<FindJob queues={own} />{/if}
{:else if search.problem}
  <ReadProblem problem={search.problem} />
{:else}
  <p class="note">
    {found ? 'No queue was found. A queue appears here with its first job.' : 'Searching…'}
  </p>
{/if}
