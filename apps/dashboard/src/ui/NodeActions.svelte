<script lang="ts">
  import { byGroup, mainActionsOf } from '../actions/action.js';
  import { useActions, useConfirmation, useNodeCommands } from '../state/context.js';
  import ActionList from './ActionList.svelte';
  import Menu from './Menu.svelte';

  /** Up to four actions on a node as buttons, and the others in a menu. */
  const { node }: { node: string } = $props();

  const actions = useActions();
  const confirmation = useConfirmation();
  const nodeCommands = useNodeCommands();
  const all = $derived(actions.of(node));
  const main = $derived(mainActionsOf(all));
  const others = $derived(all.filter((action) => !main.includes(action)));
  /** A touch screen shows no tooltips. */
  const reasons = $derived(new Set(all.flatMap(({ unavailable }) => unavailable ?? [])));

  /** A dialog that an action opens closes the menu too, and must stay open. */
  function onclose(): void {
    if (others.some(({ id }) => confirmation.isArmed(id))) confirmation.withdraw();
  }
</script>

<ActionList actions={main} problem={nodeCommands.problem(node)} name={node}>
  {#if others.length > 0}
    <Menu name="More actions on {node}" {onclose}>
      {#each byGroup(others) as section (section.group)}
        <section><ActionList actions={section.actions} stacked /></section>
      {/each}
      {#each reasons as reason (reason)}
        <p class="eyebrow">{reason}</p>
      {/each}
    </Menu>
  {/if}
</ActionList>

<style>
  section + :is(section, p) {
    margin-top: var(--space-1);
    padding-top: var(--space-1);
    border-top: 1px solid var(--line);
  }

  p {
    padding-inline: 0.625rem;
  }
</style>
