<script lang="ts">
  import { backend } from '../api/backend.js';
  import { tabStorage } from '../api/storage.js';
  import { useCluster } from '../state/context.js';
  import { clusterName, wayBackKey } from './shown-name.js';

  /** Names what the page shows, so that no user mistakes a simulation or another cluster for their own. */
  const cluster = useCluster();
  const { isSimulated } = backend();
  const back = isSimulated && tabStorage()?.getItem(wayBackKey);
</script>

<p class={{ simulated: isSimulated }}>
  <svg width="22" height="22" viewBox="0 0 22 22" aria-hidden="true">
    <path d="M5.5 16 11 5.5" stroke="var(--leader)" stroke-width="2" />
    <circle cx="11" cy="5.5" r="3.5" fill="var(--leader)" />
    <circle cx="5.5" cy="16" r="3.5" fill="var(--leader)" />
    <circle cx="16.5" cy="16" r="2.8" fill="none" stroke="var(--gone)" stroke-width="1.5" />
  </svg>
  <b>{isSimulated ? 'Simulation' : 'Quorate'}</b>
  {#if back}
    <a href={back}>To your cluster</a>
  {:else if cluster.runsElsewhere}
    <small>{clusterName(cluster)}</small>
  {/if}
</p>

<style>
  p {
    display: grid;
    grid-template-columns: auto minmax(0, auto);
    align-items: center;
    column-gap: var(--space-2);
    min-width: 5.5rem;
    line-height: 1.15;
  }

  svg {
    grid-row: span 2;
  }

  b {
    font-size: var(--text-l);
    font-weight: 650;
  }

  b:last-child {
    grid-row: span 2;
  }

  a,
  small {
    max-width: 12rem;
    overflow: hidden;
    color: var(--ink-soft);
    font-size: var(--text-s);
    text-overflow: ellipsis;
  }

  .simulated {
    flex: none;
    padding: 2px var(--space-2);
    border: 1.5px dashed var(--ink-soft);
    border-radius: var(--radius-s);
  }
</style>
