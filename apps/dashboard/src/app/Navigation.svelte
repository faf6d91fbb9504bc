<script lang="ts">
  import { useCluster, useRouter } from '../state/context.js';
  import { href, pagesOf } from '../state/route.js';
  import { pageName } from './shown-name.js';

  /** A tab for each page. */
  const cluster = useCluster();
  const router = useRouter();
</script>

<nav aria-label="Pages">
  {#each pagesOf(cluster) as page (page)}
    {const isCurrent = $derived(router.missing === null && router.page === page)}
    <a href={href(page)} aria-current={isCurrent ? 'page' : undefined}>
      {pageName(page)}
    </a>
  {/each}
</nav>

<style>
  nav {
    display: flex;
    align-self: stretch;
  }

  a {
    display: grid;
    flex: auto;
    place-items: center;
    padding: 0 var(--space-3);
    color: var(--ink-soft);
    font-weight: 500;
    text-decoration: none;
    outline-offset: -4px;
  }

  a:hover {
    background: var(--inset);
  }

  a[aria-current] {
    box-shadow: inset 0 -2px 0 var(--ink);
    color: var(--ink);
  }

  /* A second row of the bar. */
  @media (max-width: 58rem) {
    nav {
      position: absolute;
      inset: auto 0 0;
      height: var(--tabs);
    }

    a {
      padding: 0;
    }
  }
</style>
