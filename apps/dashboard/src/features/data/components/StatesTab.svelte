<script lang="ts">
  import { idOf, type Place, type StateRow as Row } from '../logic/state-rows.js';
  import { useLiveStore } from '../state/live-store.svelte.js';
  import { StateBrowser } from '../state/state-browser.svelte.js';
  import ReadProblem from './ReadProblem.svelte';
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
  let shown = $state.raw<Place | null>(null);
  const selected = $derived(shown ? idOf(shown) : '');

  function choose(row: Row): void {
    if (row.kind === 'rest') store.refresh();
    else if (row.kind === 'previous' || row.kind === 'next') {
      browser.showPage(row.place, row.start);
      tree?.focus(idOf(row.place));
    } else if (row.isOpen === undefined) shown = row.place;
    else browser.toggle(row.place);
  }
</script>

{#if problem && problem.code !== 'not-found'}
  <div class="card pane"><ReadProblem {problem} /></div>
{:else if problem || rows.length === 0}
  <p class="card pane note">
    {problem || answer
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
    <div class="card pane">
      {#key selected}
        {#if shown}
          <StateValue place={shown} {browser} />
        {:else}
          <p class="note">
            Only the actions of the application change a state. Select a value to see more of it.
          </p>
        {/if}
      {/key}
    </div>
  </div>
{/if}
