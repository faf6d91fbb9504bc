<script lang="ts">
  import { backend } from '../api/backend.js';
  import { tabStorage } from '../api/storage.js';
  import { lessonsUrl } from '../state/route.js';
  import { useCluster, useOverlay, useRouter } from '../state/context.js';
  import Icon from '../ui/Icon.svelte';
  import Keys from '../ui/Keys.svelte';
  import Brand from './Brand.svelte';
  import Connection from './Connection.svelte';
  import Navigation from './Navigation.svelte';
  import { wayBackKey } from './shown-name.js';
  import TokenMenu from './TokenMenu.svelte';
  import VerdictPill from './VerdictPill.svelte';
  import { toleranceText } from '../text/verdict.js';

  /** The bar above every page: navigation, state of the cluster, search, settings. */
  const { isPlain = false }: { isPlain?: boolean } = $props();

  const cluster = useCluster();
  const overlay = useOverlay();
  const router = useRouter();
  const { leadership, verdict } = $derived(cluster.view);
  const { isSimulated } = backend();
  const onMac = /Mac|iPhone|iPad/.test(navigator.platform);
</script>

<header>
  <Brand />
  {#if !isPlain}<Navigation /><VerdictPill />{/if}
  <!-- The Cluster page itself shows these values. Without a connection, they are unknown. -->
  <p class={['facts', { hidden: router.page === 'cluster' || leadership.term === null }]}>
    <span>term <b class="mono">{leadership.term}</b></span>
    <span>
      leader
      <b class="mono" data-field="leader">{leadership.leader ?? 'none'}</b>
    </span>
    {#if verdict.tolerance !== null}
      <span class={{ hidden: verdict.health !== 'healthy' }}>
        tolerates <b>{toleranceText(verdict.tolerance)}</b>
      </span>
    {/if}
  </p>
  {#if !isSimulated}<Connection />{/if}
  <div class="tools">
    <TokenMenu />
    {#if !isSimulated && !cluster.runsElsewhere}
      <a
        class="button lessons"
        href={lessonsUrl}
        aria-label="Lessons"
        onclick={() => tabStorage()?.setItem(wayBackKey, location.href)}
      >
        <Icon name="lessons" size={15} /><span>Lessons</span>
      </a>
    {/if}
    <button
      type="button"
      class="button search"
      aria-keyshortcuts={onMac ? 'Meta+K' : 'Control+K'}
      onclick={() => overlay.show('palette')}
    >
      <Icon name="search" size={15} /><span aria-hidden="true">Search</span>
      <span class="hidden-text">Search all actions</span>
      <span aria-hidden="true"><Keys keys={onMac ? '⌘K' : 'Ctrl+K'} /></span>
    </button>
    <button
      type="button"
      class="button icon"
      aria-label="Settings"
      title="Settings"
      onclick={() => overlay.show('settings')}
    >
      <Icon name="settings" />
    </button>
    <button
      type="button"
      class="button icon help"
      aria-label="Help"
      title="Help"
      onclick={() => overlay.show('help')}
    >
      <Icon name="help" />
    </button>
  </div>
</header>

<style>
  header {
    position: sticky;
    top: 0;
    z-index: 2;
    display: flex;
    align-items: center;
    gap: var(--space-2) var(--space-4);
    height: var(--bar);
    padding: 0 var(--space-5) var(--tabs);
    border-bottom: 1px solid var(--line);
    background: var(--surface);
    white-space: nowrap;
  }

  .facts {
    display: flex;
    gap: var(--space-4);
    color: var(--ink-soft);
  }

  .hidden {
    display: none;
  }

  b {
    color: var(--ink);
    font-weight: 600;
  }

  .tools {
    display: flex;
    gap: var(--space-1);
    margin-left: auto;
  }

  @media (max-width: 80rem) {
    .facts,
    .search span:not(.hidden-text) {
      display: none;
    }
  }

  @media (max-width: 60rem) {
    .lessons span {
      display: none;
    }
  }

  @media (max-width: 44rem) {
    header {
      gap: var(--space-2);
      padding-inline: var(--space-3);
    }

    .help {
      display: none;
    }
  }

  /* Beside the menu of a token, the verdict needs the room of the logo and the search. */
  @media (max-width: 30rem) {
    header:has(:global([popover])) {
      > :global(:first-child) {
        flex: 0 0 3.75rem;
        grid-template-columns: minmax(0, auto);
        min-width: 0;
      }

      > :global(:first-child svg),
      .search {
        display: none;
      }
    }
  }
</style>
