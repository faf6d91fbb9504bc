<script lang="ts">
  import { jobStates } from '@quorate/job-admin';
  import { useRouter } from '../../../state/context.js';
  import { href } from '../../../state/route.js';
  import FindJob from './FindJob.svelte';
  import FoundQueues from './FoundQueues.svelte';
  import QueueJobs from './QueueJobs.svelte';
  import QueueTable from './QueueTable.svelte';

  const router = useRouter();
  const { queue: name, under: prefix = '', jobs, job, within = '' } = $derived(router.params);
  const queue = $derived(name ? ({ kind: 'quorate', prefix, name } as const) : null);
  const listed = $derived(jobStates.find((state) => state === jobs) ?? 'failed');
</script>

<div class="card pane">
  {#if queue}
    <p><a href={href('data', 'jobs', { ...router.params, queue: '' })}>All queues</a></p>
    {#key queue}
      <QueueTable queues={[queue]} listed={job ? undefined : listed} />
      <FindJob queues={[queue]} />
      {#if !job}
        {#key listed}<QueueJobs {queue} {listed} />{/key}
      {/if}
    {/key}
  {:else}
    {#key within}<FoundQueues {within} />{/key}
  {/if}
</div>
