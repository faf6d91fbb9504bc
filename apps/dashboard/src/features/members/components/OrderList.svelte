<script lang="ts">
  import WhyLink from '../../why/WhyLink.svelte';
  import { stageOf } from '../order.js';
  import { useMembership } from '../membership.svelte.js';
  import { useCluster, useI18n } from '../../../state/context.js';

  /** The membership changes from this page, with the progress that the nodes report. */
  const cluster = useCluster();
  const i18n = useI18n();
  const membership = useMembership();
  const t = $derived(i18n.t.members.orders);
  const steps = ['requested', 'accepted', 'committed'] as const;

  /** Always shows the present, also while the page shows the past. */
  const orders = $derived(
    membership.orders.map((given) => ({ ...given, stage: stageOf(given, cluster.present) })),
  );
</script>

{#if membership.orders.length > 0}
  <section class="card" aria-labelledby="orders-title">
    <h2 id="orders-title">{t.title}</h2>
    <ul>
      {#each orders as { key, order, via, answered, stage } (key)}
        <li data-stage={stage.at}>
          <p>
            <b>{t.of(order)}</b>
            {#if via}<small>{t.asked(via)}</small>{/if}
          </p>
          {#if order.kind === 'change' && stage.at !== 'failed'}
            <ol>
              {#each steps as step, at (step)}
                {@const reached = steps.findIndex((name) => name === stage.at)}
                <li
                  class={{ done: at <= reached }}
                  aria-current={at === reached ? 'step' : undefined}
                >
                  {t.stages[step]}
                </li>
              {/each}
            </ol>
          {/if}
          <p class={stage.at === 'failed' ? 'problem' : 'eyebrow'} role="status">
            {t.stage(stage)}
          </p>
          {#if stage.at === 'failed'}
            <p><WhyLink question={{ kind: 'refused', code: stage.problem.code, node: null }} /></p>
          {/if}
          {#if answered}
            <button
              type="button"
              class="button"
              aria-label="{t.dismiss}: {t.of(order)}"
              onclick={() => membership.dismiss(key)}
            >
              ✕
            </button>
          {/if}
        </li>
      {/each}
    </ul>
  </section>
{/if}

<style>
  ul > li {
    position: relative;
    display: grid;
    gap: var(--space-1);
    padding: var(--space-2) 2.75rem var(--space-3) 0;
    border-top: 1px solid var(--line);
  }

  ul > li:first-child {
    border-top: 0;
  }

  small {
    color: var(--ink-faint);
  }

  ol {
    display: flex;
    gap: 3px;
  }

  ol li {
    flex: 1;
    padding-top: 0.25rem;
    border-top: 3px dotted var(--control-line);
    color: var(--ink-faint);
    font-size: var(--text-s);
  }

  .done {
    border-top: 3px solid var(--follower);
    color: var(--ink);
  }

  .problem {
    color: var(--crit);
  }

  button {
    position: absolute;
    top: var(--space-2);
    right: 0;
    min-width: 1.875rem;
    padding: 0;
  }
</style>
