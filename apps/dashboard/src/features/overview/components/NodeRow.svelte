<script lang="ts">
  import NodeActions from '../../../ui/NodeActions.svelte';
  import Glyph from '../../../ui/Glyph.svelte';
  import { termStyle } from '../../../ui/palette.js';
  import WhyLink from '../../why/WhyLink.svelte';
  import type { NodeView } from '../../../history/cluster/cluster-view.js';
  import { faceOf } from '../../../history/cluster/face.js';
  import { href } from '../../../state/route.js';
  import { duration, integer } from '../../../i18n/notation.js';
  import { useActions, useCluster, useI18n } from '../../../state/context.js';

  const { node }: { node: NodeView } = $props();

  const actions = useActions();
  const cluster = useCluster();
  const i18n = useI18n();
  const words = $derived(i18n.t.overview);
  const { at, supervisor } = $derived(cluster.view);
  const face = $derived(faceOf(node));
  const live = $derived(node.liveness === 'live');
  const status = $derived(node.membership === 'blank' ? null : node.status);
  const { differs, process } = $derived(node);
  /** For a live node, show its last contact with the leader: its last contact with this page is always recent. */
  const contact = $derived.by(() => {
    if (!live) return node.ageMs === null ? '–' : i18n.t.cluster.ago(node.ageMs);
    const heardMs = node.leads ? null : (status?.leaderContactMs ?? null);
    return heardMs === null ? '–' : duration(heardMs);
  });
</script>

<tr
  class={{ gone: !live, leads: node.leads }}
  data-node={node.id}
  data-liveness={node.liveness}
  data-membership={node.membership}
>
  <th scope="row">
    <a href={href('nodes', node.id)} class="mono">
      <Glyph shape={face.shape} size={16} />{node.id}
    </a>
  </th>
  <td>
    <span data-field="role">{i18n.t.cluster.faces[face.word]}</span>
    {#if live && status && (differs.leader || status.leader === null)}
      <small class="odd" data-field="leader">
        {status.leader ? words.believes(status.leader.id) : words.believesNobody}
      </small>
    {/if}
  </td>
  <td class={['number', { odd: differs.term }]} data-field="term" data-value={status?.term ?? ''}>
    {#if status}
      <i style:background={termStyle(status.term)}></i>{#if differs.term}≠{/if}
      {status.term}
    {:else}–{/if}
  </td>
  <td
    class={['number', { odd: differs.lagging }]}
    data-field="commit"
    data-value={status?.commitIndex ?? ''}
  >
    {#if differs.behind > 0}<small>−{integer(differs.behind)}</small>{/if}
    {#if differs.lagging}<WhyLink question={{ kind: 'behind', node: node.id }} short />{/if}
    {status ? integer(status.commitIndex) : '–'}
  </td>
  <td class="number" data-field="applied" data-value={status?.appliedIndex ?? ''}>
    {status ? integer(status.appliedIndex) : '–'}
  </td>
  <td class="number" data-field="last">{status ? integer(status.lastIndex) : '–'}</td>
  <td class="number" data-field={live ? 'contact' : 'age'}>{contact}</td>
  <td data-field="process" data-state={process?.state ?? ''}>
    {process ? words.processOf(process, supervisor === 'open', at) : words.foreign}
  </td>
  <td class="menu">
    <NodeActions node={node.id} />
  </td>
</tr>

<style>
  tr {
    height: var(--row);
    border-top: 1px solid var(--line);
  }

  .leads th {
    box-shadow: inset 2px 0 0 var(--leader);
  }

  th,
  td {
    padding: 0 var(--space-2);
    text-align: left;
  }

  /* Both stay on the screen of a phone, while the rest of the table scrolls. */
  th,
  .menu {
    position: sticky;
    background: var(--surface);
  }

  th {
    left: 0;
    padding-left: var(--space-3);
  }

  a {
    display: inline-flex;
    align-items: center;
    gap: var(--space-2);
    min-height: 1.75rem;
    padding: 0 var(--space-1);
    border-radius: var(--radius-s);
    color: var(--ink);
    font-weight: 600;
    text-decoration: none;
  }

  a:hover {
    text-decoration: underline;
  }

  .number {
    font-family: var(--mono);
    text-align: right;
  }

  [data-field='process'] {
    color: var(--ink-soft);
    font-size: var(--text-s);
  }

  i {
    display: inline-block;
    width: 0.5rem;
    height: 0.5rem;
    margin-right: 0.375rem;
    border-radius: 2px;
  }

  small {
    margin-right: 0.25rem;
    color: var(--ink-faint);
    font-size: var(--text-s);
  }

  small.odd {
    margin-left: var(--space-1);
    padding: 0 0.375rem;
    border-radius: 4px;
    color: var(--warn);
  }

  .odd {
    background: var(--warn-wash);
    box-shadow: inset 0 -2px 0 var(--warn);
  }

  .odd small {
    color: var(--warn);
  }

  .menu {
    right: 0;
    width: 2.5rem;
    padding-right: var(--space-3);
    text-align: right;
  }

  /* Values of a silent node are outdated, so they are greyed out. */
  .gone td:not(.menu) {
    color: var(--ink-faint);
  }

  .gone i {
    filter: grayscale(1);
  }
</style>
