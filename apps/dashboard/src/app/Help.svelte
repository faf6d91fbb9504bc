<script lang="ts">
  import { byGroup, groupNames } from '../actions/action.js';
  import { useActions, useCluster, useOverlay, usePreferences } from '../state/context.js';
  import Dialog from '../ui/Dialog.svelte';
  import Keys from '../ui/Keys.svelte';
  import { docsUrl } from './page-actions.js';

  /** A link to the docs, and all shortcuts, read from the actions themselves. */
  const actions = useActions();
  const cluster = useCluster();
  const overlay = useOverlay();
  const preferences = usePreferences();

  const docs = $derived(docsUrl(cluster));
  const withKeys = $derived(actions.all.filter(({ key }) => key !== null));
  const sections = $derived(byGroup(withKeys.filter(({ node }) => node === null)));
  /** Actions on nodes appear once, not once for each node. */
  const onNodes = $derived(
    withKeys.filter(
      ({ key, label, node }, at) =>
        node !== null &&
        withKeys.findIndex((one) => one.node && one.key === key && one.label === label) === at,
    ),
  );
</script>

<Dialog title="Help" onclose={overlay.close}>
  {#if docs}
    <p>
      The <a href={docs} target="_blank" rel="noreferrer">REST API docs</a> describe every route.
    </p>
  {/if}
  {#if preferences.chosen.shortcuts === 'off'}
    <p>Single-key shortcuts are off. Turn them on in the settings.</p>
  {/if}
  {#each sections as { group, actions: rows } (group)}
    <h3>{groupNames[group]}</h3>
    <dl>
      {#each rows as { id, key, name: what } (id)}
        <div>
          <dt><Keys keys={key ?? ''} /></dt>
          <dd>{what}</dd>
        </div>
      {/each}
    </dl>
  {/each}
  <h3>When the focus is on a node’s panel or row</h3>
  <dl>
    {#each onNodes as { id, key, label } (id)}
      <div>
        <dt><Keys keys={key ?? ''} /></dt>
        <dd>{label}</dd>
      </div>
    {/each}
    <div>
      <dt><Keys keys="Esc" /></dt>
      <dd>Cancel a confirmation; close a panel</dd>
    </div>
  </dl>
</Dialog>

<style>
  a {
    color: inherit;
  }

  h3 {
    margin-top: var(--space-4);
    color: var(--ink-soft);
    font-size: var(--text-m);
    font-weight: 600;
  }

  dl {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(13rem, 1fr));
    gap: var(--space-2) var(--space-4);
    margin-top: var(--space-2);
  }

  div {
    display: flex;
    align-items: baseline;
    gap: var(--space-2);
  }

  dt {
    min-width: 3.25rem;
  }
</style>
