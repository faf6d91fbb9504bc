<script lang="ts">
  import { termStyle } from '../../../ui/palette.js';
  import ActionList from '../../../ui/ActionList.svelte';
  import Glyph from '../../../ui/Glyph.svelte';
  import type { NodeView } from '../../../history/cluster/cluster-view.js';
  import { faceOf } from '../../../history/cluster/face.js';
  import { stageOf } from '../../members/order.js';
  import { href } from '../../../state/route.js';
  import { useMembership } from '../../members/membership.svelte.js';
  import { useActions, useCluster, useI18n, useNodeCommands } from '../../../state/context.js';

  /** Name, state and actions of a node. */
  const { node }: { node: NodeView } = $props();

  const actions = useActions();
  const cluster = useCluster();
  const i18n = useI18n();
  const nodeCommands = useNodeCommands();
  const membership = useMembership();
  const t = $derived(i18n.t.nodes);
  const face = $derived(faceOf(node));
  const live = $derived(node.liveness === 'live');
  const order = $derived(membership.about(node.id));
  const stage = $derived(order && stageOf(order, cluster.present));
  const problem = $derived(
    nodeCommands.problem(node.id) ?? (stage?.at === 'failed' ? stage.problem : null),
  );
  const all = $derived(cluster.view.nodes.map(({ id }) => id));
  const notes = $derived([
    ...(node.status?.clusterId === null ? [t.blank] : []),
    ...(node.status?.removed ? [t.removed] : []),
    ...(!live && node.problem ? [t.problem(node.problem)] : []),
    ...(node.process ? [] : [t.foreign]),
  ]);
</script>

<header class={['card', { leads: node.leads }]}>
  <div class="who">
    <Glyph shape={face.shape} size={26} />
    <h1 class="mono">{node.id}</h1>
    <p class="role" data-field="role">{i18n.t.cluster.faces[face.word]}</p>
    {#if node.membership === 'voter' || node.membership === 'learner'}
      <p class="membership" data-field="membership">{t.states[node.membership]}</p>
    {/if}
    {#if node.status}
      <p class="term">
        <i style:background={termStyle(node.status.term)}></i>
        {t.rows.term} <b class="mono">{node.status.term}</b>
      </p>
    {/if}
    {#if !live}
      <p class="age" data-field="age">
        {node.ageMs === null ? t.neverHeard : i18n.t.cluster.lastWord(node.ageMs)}
      </p>
    {/if}
    <nav aria-label={t.others}>
      <a href={href('nodes')}>{t.toAll}</a>
      {#each all as id (id)}
        <a class="mono" href={href('nodes', id)} aria-current={id === node.id ? 'page' : undefined}>
          {id}
        </a>
      {/each}
    </nav>
  </div>
  {#each notes as note (note)}
    <p class="note">{note}</p>
  {/each}
  <ActionList actions={actions.of(node.id)} {problem} name={node.id} />
</header>

<style>
  header {
    display: grid;
    gap: var(--space-3);
    padding: var(--space-4);
  }

  .leads {
    border-color: var(--leader);
    box-shadow: inset 0 2px 0 var(--leader);
  }

  .who {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--space-1) var(--space-3);
  }

  .role {
    font-size: var(--text-l);
    font-weight: 500;
  }

  .membership {
    padding: 0 0.375rem;
    border: 1px solid var(--line);
    border-radius: 4px;
    color: var(--ink-soft);
    font-size: var(--text-s);
  }

  .term i {
    display: inline-block;
    width: 0.625rem;
    height: 0.625rem;
    border-radius: 2px;
  }

  .age,
  .note {
    color: var(--ink-soft);
  }

  .age {
    font-style: italic;
  }

  nav {
    display: flex;
    flex-wrap: wrap;
    gap: 2px;
    margin-left: auto;
  }

  nav a {
    min-width: 1.75rem;
    padding: 0 0.5rem;
    border-radius: var(--radius-s);
    color: var(--ink-soft);
    line-height: 1.75rem;
    text-align: center;
    text-decoration: none;
  }

  nav a:hover,
  nav a[aria-current] {
    background: var(--inset);
    color: var(--ink);
  }
</style>
