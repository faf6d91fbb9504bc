<script lang="ts">
  import EventFeed from '../../events/EventFeed.svelte';
  import ElectionTimer from './ElectionTimer.svelte';
  import LogTail from './LogTail.svelte';
  import { compare } from '../logic/compare.js';
  import type { SectionId } from '../logic/sections.js';
  import { subjectsOf } from '../logic/subject.js';
  import { backend } from '../../../api/backend.js';
  import { href } from '../../../state/route.js';
  import { useCluster, useI18n } from '../../../state/context.js';
  import Beliefs from './Beliefs.svelte';
  import Connections from './Connections.svelte';
  import Facts from './Facts.svelte';
  import FollowerTable from './FollowerTable.svelte';
  import NodeFaults from './NodeFaults.svelte';
  import NodeHead from './NodeHead.svelte';
  import NodeMembers from './NodeMembers.svelte';
  import ProcessLog from './ProcessLog.svelte';

  /** The page of one node. */
  const { id }: { id: string } = $props();

  const cluster = useCluster();
  const i18n = useI18n();
  const t = $derived(i18n.t.nodes);
  const node = $derived(cluster.view.nodes.find((one) => one.id === id));
  const status = $derived(node?.status ?? null);
  const sections = $derived(
    compare(subjectsOf(cluster.view, (one) => cluster.history.metricsAt(one, cluster.view.at))),
  );
</script>

{#snippet facts(section: SectionId)}
  {#each sections.filter((one) => one.id === section) as compared (compared.id)}
    <Facts section={compared} of={id}>
      {#if section === 'log' && status && status.clusterId !== null}
        <LogTail {status} end={cluster.view.lastIndex} />
      {:else if section === 'timers' && status && !node?.leads}
        <ElectionTimer left={status.electionInMs} span={status.timing.electionMs[1]} />
      {/if}
    </Facts>
  {/each}
{/snippet}

{#if !node}
  <h1 class="mono">{id}</h1>
  <p>{t.unknownNode(id)} <a href={href('nodes')}>{t.toAll}</a></p>
{:else}
  <article
    aria-label={t.nodeNamed(id)}
    data-node={id}
    data-liveness={node.liveness}
    data-membership={node.membership}
    tabindex="-1"
  >
    <NodeHead {node} />
    <div class={['cards', { old: node.liveness !== 'live' }]}>
      {#if status}
        <Beliefs {node} />
        {#if node.leads}<FollowerTable {status} />{/if}
      {/if}
      {@render facts('office')}
      {@render facts('log')}
      {@render facts('replication')}
      {@render facts('timers')}
      {#if status}
        {#if status.members.length > 0}<NodeMembers {status} />{/if}
        <Connections connections={status.connections} />
        <NodeFaults {node} />
      {/if}
      {@render facts('process')}
      {@render facts('resources')}
    </div>
    <div class="told">
      {#if node.process && !backend().isSimulated}<ProcessLog process={node.process} />{/if}
      {#key id}<EventFeed of={id} />{/key}
    </div>
  </article>
{/if}

<style>
  article {
    outline: none;
  }

  .told {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(30rem, 100%), 1fr));
    gap: var(--space-4);
    margin-top: var(--space-4);
  }

  .told :global(section) {
    height: 24rem;
    min-width: 0;
  }

  .cards {
    columns: 20rem 4;
    column-gap: var(--space-4);
    margin-top: var(--space-4);
  }

  .cards :global(.card) {
    margin-bottom: var(--space-4);
    padding: var(--space-3) var(--space-4);
    break-inside: avoid;
  }

  .cards :global(h2) {
    margin-bottom: var(--space-2);
    font-size: var(--text-m);
  }

  .cards :global(:is(th, td)) {
    padding: 0.1875rem var(--space-2) 0.1875rem 0;
    border-top: 1px solid var(--line);
    font-weight: 400;
    text-align: left;
    vertical-align: top;
  }

  .cards :global(thead :is(th, td)) {
    border-top: 0;
    color: var(--ink-faint);
    font-size: var(--text-s);
  }

  .cards :global(.scroller) {
    overflow-x: auto;
  }

  /* Values of a silent node are outdated, so they are greyed out. */
  .old {
    filter: grayscale(1);
  }

  .old :global(.card) {
    border-style: dashed;
    background: var(--page);
    color: var(--ink-soft);
  }
</style>
