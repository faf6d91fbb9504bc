<script lang="ts">
  import { href, pages } from '../state/route.js';
  import { useI18n, useRouter } from '../state/context.js';
  import Icon from '../ui/Icon.svelte';

  /** Links to the pages: a column on the left, or a scrolling row on a narrow screen. */
  const i18n = useI18n();
  const router = useRouter();
  let nav: HTMLElement;

  // In the scrolling row, the current page may be out of sight.
  $effect(() => {
    const current = router.page;
    const link = nav.querySelector<HTMLElement>(`[data-page="${current}"]`);
    if (link) nav.scrollLeft = link.offsetLeft - (nav.clientWidth - link.offsetWidth) / 2;
  });
</script>

<nav bind:this={nav} aria-label={i18n.t.shell.navigation}>
  {#each pages as page (page)}
    {@const isCurrent = router.missing === null && router.page === page}
    <a href={href(page)} data-page={page} aria-current={isCurrent ? 'page' : undefined}>
      <Icon name={page} />
      {i18n.t.shell.pages[page]}
    </a>
  {/each}
</nav>

<style>
  nav {
    position: sticky;
    top: var(--bar);
    display: flex;
    flex-direction: column;
    align-self: start;
    gap: 2px;
    min-width: 9.5rem;
    padding: var(--space-3) var(--space-2);
  }

  a {
    display: flex;
    align-items: center;
    gap: var(--space-3);
    min-height: 2.125rem;
    padding: 0 0.75rem;
    border-radius: var(--radius-s);
    color: var(--ink-soft);
    text-decoration: none;
    white-space: nowrap;
  }

  a:hover {
    background: var(--inset);
  }

  a[aria-current] {
    background: var(--raised);
    box-shadow: inset 2px 0 0 var(--leader);
    color: var(--ink);
    font-weight: 600;
  }

  a:focus-visible {
    outline-offset: -2px;
  }

  @media (max-width: 60rem) {
    nav {
      z-index: 1;
      flex-direction: row;
      min-width: 0;
      overflow-x: auto;
      scrollbar-width: thin;
      padding: var(--space-1) var(--space-3);
      border-bottom: 1px solid var(--line);
      background: var(--surface);
      align-self: stretch;
    }

    a {
      gap: var(--space-2);
    }

    a[aria-current] {
      box-shadow: inset 0 -2px 0 var(--leader);
    }
  }
</style>
