<script lang="ts">
  import { backend } from '../../api/backend.js';
  import { partitionOf } from '../../history/faults/partition.js';
  import { activeFaults } from '../../history/faults/active-faults.js';
  import { useActions, useCluster, usePlayhead, useRouter } from '../../state/context.js';
  import ActionButton from '../../ui/ActionButton.svelte';
  import Menu from '../../ui/Menu.svelte';
  import { healAllId } from './fault-actions.js';
  import { useFaultInjector } from './state/injector.svelte.js';
  import { list, verb } from '../../text/phrases.js';
  import { effectInWords, linksInWords } from '../../text/faults-in-words.js';
  import { roughDuration } from '../../text/notation.js';
  import { failureText } from '../../text/failure.js';

  /** Above every page while an injected fault is in force, so that its effects are not mistaken for a bug. */
  const actions = useActions();
  const cluster = useCluster();
  const injector = useFaultInjector();
  const playhead = usePlayhead();
  const router = useRouter();

  const faults = $derived(activeFaults(cluster.present));
  const soonest = $derived(Math.min(...faults.map(({ leftMs }) => leftMs)));
  const owners = $derived([...new Set(faults.flatMap(({ owner }) => owner ?? []))]);
  const healAll = $derived(actions.find(healAllId));

  /** One sentence for all cuts of a partition, and one for each other effect. */
  const sentences = $derived.by(() => {
    const [one, other] = partitionOf(cluster.present) ?? [[], []];
    const rest = faults.filter(
      ({ at, peer, effect }) =>
        effect.type !== 'cut' || other.includes(at) === other.includes(peer),
    );
    const effects = [...new Set(rest.map(({ effect }) => effectInWords(effect)))].map((effect) => {
      const alike = rest.filter((fault) => effectInWords(fault.effect) === effect);
      return `${linksInWords(alike.flatMap(({ links }) => links))} ${effect}.`;
    });
    if (rest.length === faults.length) return effects;
    // On the Cluster page, the verdict and the ring already name the groups.
    const isShown = router.page === 'cluster' && playhead.isLive;
    const split = `${list(other)} ${verb(other, 'is', 'are')} cut off from ${list(one)}.`;
    return [isShown ? 'Injected partition.' : split, ...effects];
  });
</script>

{#if faults.length > 0}
  <section aria-label="Active faults" data-testid="fault-strip">
    <p>
      <strong>{sentences.join(' ')}</strong>
      {#if !playhead.isLive}These faults are active now; the page below shows the past.{/if}
      {#if !backend().isSimulated}
        <span>
          {#if owners.length > 0}by {list(owners)} ·{/if}
          {#if faults.some(({ leftMs }) => leftMs > soonest + 2_000)}the first{/if}
          heals in {roughDuration(soonest)}
        </span>
      {/if}
    </p>
    {#if healAll}<ActionButton action={healAll} />{/if}
    <Menu label="Details" name="Fault details">
      {#await import('./FaultLine.svelte') then { default: FaultLine }}
        {#each faults as fault (fault.key)}<FaultLine {fault} />{/each}
      {/await}
    </Menu>
  </section>
{/if}
{#if injector.problem}
  <section role="alert">
    <p>{failureText(injector.problem)}</p>
    <button type="button" class="button" onclick={() => (injector.problem = null)}>Close</button>
  </section>
{/if}

<style>
  section {
    display: flex;
    align-items: center;
    gap: var(--space-1);
    padding: var(--space-1) clamp(var(--space-3), 3vw, var(--space-5));
    background: var(--warn-wash);
  }

  [role='alert'] {
    background: var(--crit-wash);
  }

  p {
    flex: 1;
  }

  strong {
    margin-right: var(--space-2);
    font-weight: 600;
  }

  span {
    color: var(--ink-soft);
  }
</style>
