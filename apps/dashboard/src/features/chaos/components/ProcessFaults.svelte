<script lang="ts">
  import { faceOf } from '../../../history/cluster/face.js';
  import { useActions, useCluster, useI18n, useNodeCommands } from '../../../state/context.js';
  import ActionList from '../../../ui/ActionList.svelte';
  import Glyph from '../../../ui/Glyph.svelte';

  /** Faults of whole processes. */
  const actions = useActions();
  const cluster = useCluster();
  const i18n = useI18n();
  const nodeCommands = useNodeCommands();
  const words = $derived(i18n.t.chaos.processes);
  const acts = ['isolate', 'pause', 'resume', 'kill', 'start'];
</script>

<section class="card" aria-labelledby="processes-title">
  <h2 id="processes-title">{words.title}</h2>
  <p class="eyebrow">{words.hint}</p>
  <ul>
    {#each cluster.view.nodes as node (node.id)}
      {@const face = faceOf(node)}
      <li data-node={node.id} tabindex="-1">
        <Glyph shape={face.shape} />
        <span class="mono">{node.id}</span>
        <span class="soft">{i18n.t.cluster.faces[face.word]}</span>
        <ActionList
          actions={acts.flatMap((act) => actions.find(`${act}:${node.id}`) ?? [])}
          problem={nodeCommands.problem(node.id)}
          name={node.id}
        />
      </li>
    {/each}
  </ul>
</section>

<style>
  section {
    display: grid;
    align-content: start;
    gap: var(--space-2);
    padding: var(--space-4);
  }

  li {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--space-1) var(--space-2);
    padding: var(--space-1) 0;
    border-top: 1px solid var(--line);
    outline-offset: -2px;
  }

  .mono {
    min-width: 2.25rem;
    font-weight: 600;
  }

  .soft {
    flex: 1;
    min-width: 5rem;
    color: var(--ink-soft);
  }
</style>
