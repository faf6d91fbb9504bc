<script lang="ts">
  import { idOf, type Place, type StateRow as Row } from '../logic/state-rows.js';
  import { useLiveStore } from '../state/live-store.svelte.js';
  import { StateBrowser } from '../state/state-browser.svelte.js';
  import ReadProblem from './ReadProblem.svelte';
  import StateActions from './StateActions.svelte';
  import StateRow from './StateRow.svelte';
  import StateValue from './StateValue.svelte';
  import Tree from './Tree.svelte';

  const store = useLiveStore();
  const browser = new StateBrowser();
  const { answer, problem } = $derived(browser.list);
  const rows = $derived.by(() => {
    const all = browser.rows;
    return {
      length: all.length,
      at: (row: number) => all[row] ?? null,
      indexOf: (id: string) => all.findIndex((row) => row.id === id),
    };
  });
  let tree = $state<{ readonly focus: (id: string) => void }>();
  let chosen = $state.raw<Place | null>(null);
  const shown = $derived(chosen ?? rows.at(0)?.place);
  const selected = $derived(shown ? idOf(shown) : '');

  function choose(row: Row): void {
    if (row.kind === 'rest') store.refresh();
    else if (row.kind === 'previous' || row.kind === 'next') {
      browser.showPage(row.place, row.start);
      tree?.focus(idOf(row.place));
    } else {
      // The first click on an open branch only selects it.
      const closes = row.isOpen === true && chosen !== null && row.id === selected;
      if (closes || row.isOpen === false) browser.toggle(row.place);
      chosen = row.place;
    }
  }
</script>

{#if problem}
  <div class="card pane"><ReadProblem {problem} /></div>
{:else if !shown}
  <p class="card pane note">
    {answer
      ? 'No states. The state of an application appears here with its first action.'
      : 'Reading…'}
  </p>
{:else}
  <div class="split">
    <div class="card tall">
      <Tree
        bind:this={tree}
        name="States at {store.source?.address.id ?? ''}"
        {rows}
        {selected}
        isOpen={(row: Row) => row.isOpen}
        parentOf={(row: Row) => idOf(row.branch ?? row.place)}
        toggle={(row: Row) => browser.toggle(row.place)}
        {choose}
      >
        {#snippet content(row: Row)}<StateRow {row} {browser} />{/snippet}
      </Tree>
    </div>
    <!-- Only an element that takes the focus can be scrolled by keyboard. -->
    <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
    <section class="card tall" tabindex="0" aria-labelledby="state-title">
      {#key selected}
        <div class="pane">
          <h2 id="state-title" class="mono">{shown.state}{shown.path}</h2>
          {#if shown.path !== ''}<StateValue place={shown} {browser} />{/if}
          <StateActions place={shown} {browser} />
        </div>
      {/key}
    </section>
  </div>
{/if}

<style>
  .split {
    --first: 1.33fr;
  }

  h2 {
    font-size: 1.125rem;
  }

  /* The actions are below the tree here, and must begin on the first screen. */
  @media (width < 60rem) {
    .split div.tall {
      height: 30dvh;
    }

    .split section {
      height: auto;
    }
  }
</style>
