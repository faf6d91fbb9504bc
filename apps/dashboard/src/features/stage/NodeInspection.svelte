<script lang="ts">
  import { faceOf } from '../../history/cluster/face.js';
  import { href } from '../../state/route.js';
  import { integer } from '../../i18n/notation.js';
  import { useActions, useCluster, useI18n, useNodeCommands } from '../../state/context.js';
  import ActionList from '../../ui/ActionList.svelte';
  import Glyph from '../../ui/Glyph.svelte';
  import Facts from './components/Facts.svelte';

  /** A node, and what can be done with it. `subject` is its id. */
  const { subject }: { subject: string } = $props();

  const allActions = useActions();
  const cluster = useCluster();
  const i18n = useI18n();
  const nodeCommands = useNodeCommands();
  const t = $derived(i18n.t.stage);
  const node = $derived(cluster.view.nodes.find(({ id }) => id === subject));
  const face = $derived(node && faceOf(node));
  const actions = $derived(allActions.of(subject));
</script>

{#if node && face}
  <div class="node" data-node={subject} tabindex="-1" role="group" aria-label={subject}>
    <p class="head">
      <Glyph shape={face.shape} />
      <b class="mono">{subject}</b>
      {i18n.t.cluster.faces[face.word]}
    </p>
    {#if node.status}
      <Facts>
        <dt>{t.table.term}</dt>
        <dd class="mono">{node.status.term}</dd>
        <dt>{t.table.votedFor}</dt>
        <dd class="mono">{node.status.votedFor ?? '–'}</dd>
        <dt>{t.table.last}</dt>
        <dd class="mono">{integer(node.status.lastIndex)}</dd>
        <dt>{t.table.commit}</dt>
        <dd class="mono">{integer(node.status.commitIndex)}</dd>
        <dt>{t.table.applied}</dt>
        <dd class="mono">{integer(node.status.appliedIndex)}</dd>
      </Facts>
    {/if}
    <ActionList {actions} problem={nodeCommands.problem(subject)} name={subject} />
    {#if actions.length === 0}
      <p class="eyebrow">{t.inspect.none}</p>
    {/if}
    <a class="button" href={href('nodes', subject)}>{t.inspect.node(subject)}</a>
  </div>
{:else}
  <p>{t.inspect.unknown(subject)}</p>
{/if}

<style>
  .node {
    display: grid;
    gap: var(--space-2);
    outline: none;
  }

  .head {
    display: flex;
    align-items: center;
    gap: var(--space-2);
  }

  .button {
    justify-self: start;
  }
</style>
