<script lang="ts">
  import CatchUpBar from '../../../ui/CatchUpBar.svelte';
  import ActionList from '../../../ui/ActionList.svelte';
  import Glyph from '../../../ui/Glyph.svelte';
  import type { NodeView } from '../../../history/cluster/cluster-view.js';
  import { faceOf } from '../../../history/cluster/face.js';
  import { rollOf } from '../logic/roll.js';
  import { href } from '../../../state/route.js';
  import { useActions, useCluster, useI18n } from '../../../state/context.js';

  /** All members with role and replication progress, and the nodes that are not members. */
  const actions = useActions();
  const cluster = useCluster();
  const i18n = useI18n();
  const t = $derived(i18n.t.members.roll);
  const roll = $derived(rollOf(cluster.view));
  const outsiders = $derived(
    cluster.view.nodes.filter(({ id }) => !roll.some(({ member }) => member.id === id)),
  );
  const actionsOf = (id: string) => actions.of(id).filter(({ group }) => group === 'member');
  const shapeOf = (node: NodeView | null) => (node ? faceOf(node).shape : 'silent');
</script>

{#snippet name(id: string, node: NodeView | null)}
  <th scope="row">
    <a href={href('nodes', id)}>
      <Glyph shape={shapeOf(node)} />
      <span class="mono">{id}</span>
    </a>
  </th>
{/snippet}

{#snippet acts(id: string)}
  <td>
    <ActionList actions={actionsOf(id)} problem={null} name={id} />
  </td>
{/snippet}

<section class="card" aria-labelledby="roll-title">
  <h2 id="roll-title">{t.title}</h2>
  <!-- Only an element that takes the focus can be scrolled by keyboard. -->
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <div class="scroller" role="group" aria-labelledby="roll-title" tabindex="0">
    <table>
      <thead>
        <tr>
          <th scope="col">{t.member}</th>
          <th scope="col">{t.part}</th>
          <th scope="col">{t.state}</th>
          <th scope="col">{t.way}</th>
          <th scope="col">{t.address}</th>
          <th scope="col">{t.actions}</th>
        </tr>
      </thead>
      <tbody>
        {#each roll as { member, part, node, catchUp, works, needed } (member.id)}
          <tr data-node={member.id} data-part={part} class={{ idle: !works && part === 'voter' }}>
            {@render name(member.id, node)}
            <td>
              {t.parts[part]}
              {#if needed}<b class="needed">{t.needed}</b>{/if}
            </td>
            <td>{node ? i18n.t.nodes.states[node.liveness] : ''}</td>
            <td>
              {#if catchUp}
                <CatchUpBar {catchUp} name={member.id} />
              {:else if node?.leads}
                {t.leads}
              {:else}
                {i18n.t.nodes.none}
              {/if}
            </td>
            <td class="mono">{member.address}</td>
            {@render acts(member.id)}
          </tr>
        {/each}
      </tbody>
      {#if outsiders.length > 0}
        <tbody>
          <tr>
            <th scope="rowgroup" colspan="6" class="eyebrow">{t.outsiders}</th>
          </tr>
          {#each outsiders as node (node.id)}
            <tr data-node={node.id} data-part="none">
              {@render name(node.id, node)}
              <td>{i18n.t.nodes.states[node.membership]}</td>
              <td>{i18n.t.nodes.states[node.liveness]}</td>
              <td>{i18n.t.nodes.none}</td>
              <td class="mono">{node.process ? `:${node.process.raftPort}` : ''}</td>
              {@render acts(node.id)}
            </tr>
          {/each}
        </tbody>
      {/if}
    </table>
  </div>
</section>

<style>
  .scroller {
    margin-top: var(--space-2);
    overflow-x: auto;
  }

  th,
  td {
    padding: var(--space-2) var(--space-4) var(--space-2) 0;
    border-top: 1px solid var(--line);
    font-weight: 400;
    text-align: left;
    white-space: nowrap;
  }

  td:last-child {
    min-width: 18rem;
    padding-right: 0;
    white-space: normal;
  }

  thead th {
    border-top: 0;
    color: var(--ink-faint);
    font-size: var(--text-s);
  }

  a {
    display: inline-flex;
    align-items: center;
    gap: var(--space-2);
    min-height: 1.5rem;
    color: var(--ink);
    font-weight: 600;
  }

  .needed {
    display: block;
    color: var(--warn);
    font-size: var(--text-s);
    font-weight: 500;
  }

  .idle > * {
    color: var(--ink-faint);
  }

  [data-node]:focus {
    outline: none;
  }
</style>
