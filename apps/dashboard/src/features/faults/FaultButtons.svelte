<script lang="ts">
  import { useActions } from '../../state/context.js';
  import ActionButton from '../../ui/ActionButton.svelte';
  import ActionList from '../../ui/ActionList.svelte';
  import Menu from '../../ui/Menu.svelte';
  import { splitId } from './fault-actions.js';

  /** Opens the preview of a fault. Empty while faults are off. */
  const actions = useActions();

  const split = $derived(actions.find(splitId));
</script>

{#if split}
  <ActionButton action={split} />
  <Menu name="Other faults">
    <ActionList actions={actions.all.filter(({ id }) => id.startsWith('preview:'))} stacked />
  </Menu>
{/if}
