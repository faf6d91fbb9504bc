<script lang="ts">
  import { LeaseDetails } from '@quorate/contract';
  import { action } from '../../../actions/action.js';
  import { type Problem, problemOf } from '../../../api/failure.js';
  import { revokeLease } from '../../../api/node-api.js';
  import { useRouter } from '../../../state/context.js';
  import { href } from '../../../state/route.js';
  import { count } from '../../../text/phrases.js';
  import { visible } from '../../../text/visible.js';
  import ActionButton from '../../../ui/ActionButton.svelte';
  import { readJson } from '../state/kv-api.js';
  import { LiveRead } from '../state/live-read.svelte.js';
  import { useLiveStore } from '../state/live-store.svelte.js';
  import { useWhyNot } from '../state/why-not.js';
  import ReadProblem from './ReadProblem.svelte';
  import TimeLeft from './TimeLeft.svelte';
  import { failureText } from '../../../text/failure.js';

  const { id }: { id: number } = $props();

  const router = useRouter();
  const store = useLiveStore();
  const whyNot = useWhyNot();
  const lease = new LiveRead(
    () => store.logRevision,
    (source) => readJson(source, `/leases/${id}`, LeaseDetails),
  );
  let failure = $state.raw<Problem | null>(null);

  function revocation({ id: revoked, keys, locks }: LeaseDetails) {
    const impact = `Deletes ${count(keys.length, 'key')} and releases ${count(locks.length, 'lock')}. This cannot be undone.`;
    return action({
      id: `revoke:${revoked}`,
      group: 'data',
      label: 'Revoke',
      name: `Revoke lease ${revoked}`,
      loses: true,
      unavailable: whyNot(),
      confirm: { grade: 'dialog', name: 'Revoke', impact, whatIf: null, word: '' },
      run() {
        failure = null;
        if (!store.source) return;
        revokeLease(store.source.address, revoked).then(
          store.refresh,
          (error: unknown) => (failure = problemOf(error, 'change')),
        );
      },
    });
  }
</script>

{#snippet links(title: string, names: readonly string[], tab: string | null, parameter: string)}
  <section>
    <h3 class="eyebrow">{title}</h3>
    <ul class="mono">
      {#each names as name (name)}
        <li>
          <a href={href('data', tab, { ...router.params, [parameter]: name })}>{visible(name)}</a>
        </li>
      {:else}
        <li>–</li>
      {/each}
    </ul>
  </section>
{/snippet}

<h2>Lease {id}</h2>
{#if lease.problem?.code === 'lease-not-found'}
  <p class="note" role="status">This lease has ended, or has never existed.</p>
{:else if lease.problem}
  <ReadProblem problem={lease.problem} />
{:else if lease.answer}
  {const { value, at } = $derived(lease.answer)}
  <p class="note">Unless it is renewed, it expires <TimeLeft until={at + value.remainingMs} /></p>
  <p><ActionButton action={revocation(value)} /> <span class="note">{whyNot()}</span></p>
  {@render links('Locks that it holds or waits for', value.locks, 'locks', 'lock')}
  {@render links('Keys', value.keys, null, 'key')}
{/if}
{#if failure}<p class="problem" role="alert">{failureText(failure)}</p>{/if}

<style>
  li {
    line-height: 1.5rem;
  }
</style>
