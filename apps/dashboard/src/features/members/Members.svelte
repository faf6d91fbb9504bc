<script lang="ts">
  import { useCluster, useI18n } from '../../state/context.js';
  import DraftCard from './components/DraftCard.svelte';
  import OrderList from './components/OrderList.svelte';
  import QuorumCard from './components/QuorumCard.svelte';
  import RollCard from './components/RollCard.svelte';
  import WizardCard from './components/WizardCard.svelte';

  /** Who is in the cluster, who decides in it, and how that changes. */
  const cluster = useCluster();
  const i18n = useI18n();
</script>

<h1>{i18n.t.shell.pages.members}</h1>
<div class="page">
  <QuorumCard />
  <WizardCard />
  <div class="wide"><RollCard /></div>
  <div class="wide side">
    <OrderList />
    {#if cluster.view.configuration.members.length > 0}<DraftCard />{/if}
  </div>
</div>

<style>
  h1 {
    margin-bottom: var(--space-4);
  }

  .page {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--space-4);
    align-items: start;
  }

  @container page (min-width: 56rem) {
    .page {
      grid-template-columns: repeat(2, minmax(0, 1fr));
    }

    .wide {
      grid-column: 1 / -1;
    }
  }

  .side {
    columns: 26rem 3;
    column-gap: var(--space-4);
  }

  .side :global(.card) {
    margin-bottom: var(--space-4);
    break-inside: avoid;
  }

  .page :global(.card) {
    padding: var(--space-4);
  }
</style>
