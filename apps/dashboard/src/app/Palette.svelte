<script lang="ts">
  import { untrack } from 'svelte';
  import { type Action, groupNames } from '../actions/action.js';
  import { invoke } from '../actions/perform.js';
  import { fuzzyFilter } from './fuzzy.js';
  import { useActions, useConfirmation, useOverlay } from '../state/context.js';
  import Dialog from '../ui/Dialog.svelte';
  import Keys from '../ui/Keys.svelte';

  /** Finds every action by its name. The arrow keys select one, Enter runs it. */
  const actions = useActions();
  const confirmation = useConfirmation();
  const overlay = useOverlay();
  const listId = $props.id();
  /** Rows shown at most. */
  const shown = 60;

  let query = $state(overlay.typedAhead);

  const found = $derived(fuzzyFilter(actions.all, query, nameIn).slice(0, shown));
  /** The id of the selected action. Only typing and the arrow keys change it, because the rows move with the cluster. */
  let chosen = $derived.by(() => {
    const first = untrack(() => found[0]);
    return mayPreselect(first, query) ? first?.id : undefined;
  });
  const row = $derived(found.findIndex(({ id }) => id === chosen));
  const current = $derived(found[row]);

  function nameIn({ name, keywords = '', group }: Action): string {
    return `${name} ${keywords} ${groupNames[group]}`;
  }

  /** Enter after a loose match must not disrupt the cluster, so such an action needs whole words of its name. */
  function mayPreselect(action: Action | undefined, typed: string): boolean {
    if (!action) return false;
    const { name, node, confirm } = action;
    const wordsOf = (text: string) => text.toLowerCase().trim().split(/\s+/);
    const isHarmless = node === null && confirm === null;
    return isHarmless || wordsOf(typed).every((word) => wordsOf(name).includes(word));
  }

  function take(action: Action | undefined): void {
    if (action?.unavailable !== null) return;
    overlay.close();
    invoke(action, confirmation);
  }

  function onkeydown(event: KeyboardEvent): void {
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (event.key === 'Enter') take(current);
    else if (step) chosen = found[Math.min(found.length - 1, Math.max(0, row + step))]?.id;
    else return;
    event.preventDefault();
  }

  function intoView(option: HTMLElement): void {
    option.scrollIntoView({ block: 'nearest' });
  }
</script>

<Dialog title="Command palette" onclose={overlay.close}>
  <!-- svelte-ignore a11y_autofocus -->
  <input
    type="text"
    role="combobox"
    aria-label="Search all actions"
    aria-expanded="true"
    aria-controls={listId}
    aria-activedescendant={current && `${listId}-${current.id}`}
    autocomplete="off"
    spellcheck="false"
    autofocus
    placeholder="Search all actions"
    bind:value={query}
    {onkeydown}
  />
  <ul id={listId} role="listbox" aria-label="Actions">
    {#each found as action (action.id)}
      <!-- The keys are handled by the input field. -->
      <!-- svelte-ignore a11y_click_events_have_key_events -->
      <li
        id="{listId}-{action.id}"
        role="option"
        aria-selected={action === current}
        aria-disabled={action.unavailable !== null}
        title={action.unavailable}
        onclick={() => take(action)}
        {@attach action === current && intoView}
      >
        <span>{action.name}</span>
        <small>{action.unavailable ?? groupNames[action.group]}</small>
        {#if action.key && action.node === null}<Keys keys={action.key} />{/if}
      </li>
    {/each}
  </ul>
  <p role="status" class="none">{found.length === 0 ? 'No matching action.' : ''}</p>
</Dialog>

<style>
  input {
    width: 100%;
    min-height: 2.25rem;
    padding: 0 var(--space-3);
    border: 1px solid var(--control-line);
    border-radius: var(--radius-s);
    background: var(--inset);
    font-size: var(--text-l);
  }

  ul {
    height: min(22rem, 55dvh);
    margin: var(--space-2) calc(-1 * var(--space-2)) 0;
    overflow-y: auto;
  }

  li {
    display: flex;
    align-items: center;
    gap: var(--space-3);
    min-height: var(--row);
    padding: 0 var(--space-2);
    border-radius: var(--radius-s);
    cursor: pointer;
  }

  li[aria-selected='true'] {
    background: var(--inset);
    box-shadow: inset 2px 0 0 var(--ink);
  }

  li[aria-disabled='true'] {
    color: var(--ink-faint);
    cursor: default;
  }

  small {
    flex: 1;
    min-width: 0;
    overflow: hidden;
    color: var(--ink-faint);
    font-size: var(--text-s);
    text-align: right;
    text-overflow: ellipsis;
    white-space: nowrap;
  }

  .none {
    color: var(--ink-soft);
  }
</style>
