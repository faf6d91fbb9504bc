<script lang="ts">
  import FaultList from './components/FaultList.svelte';
  import LinkEditor from './components/LinkEditor.svelte';
  import Matrix from './components/Matrix.svelte';
  import PartitionRing from './components/PartitionRing.svelte';
  import Plan from './components/Plan.svelte';
  import Presets from './components/Presets.svelte';
  import ProcessFaults from './components/ProcessFaults.svelte';
  import { endsOf } from '../../history/faults/reachability.js';
  import { useCluster, useI18n } from '../../state/context.js';

  /** The page that injects and heals faults. The address contains the planned faults. */
  const cluster = useCluster();
  const i18n = useI18n();
  const t = $derived(i18n.t.chaos);
  /** Live nodes that were started without fault injection. */
  const closed = $derived(
    cluster.view.nodes
      .filter(({ liveness, status }) => liveness === 'live' && status?.faults === null)
      .map(({ id }) => id),
  );
  const live = $derived(cluster.view.nodes.filter(({ liveness }) => liveness === 'live'));
</script>

<header>
  <h1>{i18n.t.shell.pages.chaos}</h1>
  <p class="lead">{t.lead}</p>
</header>

{#if closed.length > 0}
  <p class="notice">{closed.length === live.length ? t.off : t.someOff(closed)}</p>
{/if}

<div class="chaos">
  {#if endsOf(cluster.view).length < 2}
    <p class="card empty">{t.noNodes}</p>
  {:else}
    <div class="matrix"><Matrix /><LinkEditor /></div>
    <section class="partition card" aria-labelledby="partition-title">
      <h2 id="partition-title">{t.partition.title}</h2>
      <p class="eyebrow">{t.partition.how}</p>
      <PartitionRing />
    </section>
    <div class="presets"><Presets /></div>
    <div class="plan"><Plan /></div>
  {/if}
  <div class="faults"><FaultList /></div>
  <div class="processes"><ProcessFaults /></div>
</div>

<style>
  header {
    margin-bottom: var(--space-4);
  }

  .lead {
    color: var(--ink-soft);
    text-wrap: pretty;
  }

  .notice {
    margin-bottom: var(--space-4);
    padding: var(--space-2) var(--space-3);
    border-radius: var(--radius-s);
    background: var(--warn-wash);
  }

  .chaos {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--space-4);
    align-items: start;
  }

  .matrix {
    display: grid;
    gap: var(--space-4);
    min-width: 0;
  }

  .partition {
    display: grid;
    gap: var(--space-3);
    padding: var(--space-4);
  }

  .empty {
    padding: var(--space-4);
  }

  @media (min-width: 52rem) {
    .chaos {
      grid-template-columns: repeat(2, minmax(0, 1fr));
    }

    .presets {
      grid-column: 1 / -1;
    }
  }

  @media (min-width: 78rem) {
    .chaos {
      grid-template-columns: minmax(0, 1.1fr) minmax(0, 1.15fr) minmax(17rem, 0.8fr);
      grid-template-areas: 'matrix partition plan' 'presets presets plan' 'faults processes plan';
    }

    .matrix {
      grid-area: matrix;
    }

    .partition {
      grid-area: partition;
    }

    .presets {
      grid-area: presets;
    }

    .plan {
      grid-area: plan;
      position: sticky;
      top: 4.25rem;
    }

    .faults {
      grid-area: faults;
    }

    .processes {
      grid-area: processes;
    }
  }
</style>
