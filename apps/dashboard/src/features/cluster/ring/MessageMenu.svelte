<script lang="ts">
  import { useEmbedding } from '../../../embedding.js';
  import { type MessageKind, messageKinds } from '../../../history/flights/message-kind.js';
  import { useCluster, useRouter } from '../../../state/context.js';
  import Menu from '../../../ui/Menu.svelte';
  import { hiddenKinds, withoutParam } from '../hidden-kinds.js';
  import { messageInWords } from '../inspections/message-words.js';
  import MessageShape from './MessageShape.svelte';
  import { clusterPageWords } from '../words.js';

  /** The legend and filter of the messages. It also offers to a keyboard what a click on the ring does. */
  const cluster = useCluster();
  const router = useRouter();
  const embedding = useEmbedding();

  const { simulation } = $derived(embedding);
  const hidden = $derived(hiddenKinds(router.params));

  function toggle(kind: MessageKind): void {
    const next = new Set(messageKinds.filter((one) => hidden.has(one) !== (one === kind)));
    router.set({ without: withoutParam(next) });
  }

  function openList({ currentTarget }: { currentTarget: HTMLElement }): void {
    currentTarget.closest<HTMLElement>('[popover]')?.hidePopover();
    router.set({ messages: 'all' });
  }
</script>

<Menu name="Messages">
  <div class="menu-items">
    {#each messageKinds as kind (kind)}
      <label>
        <input type="checkbox" checked={!hidden.has(kind)} onchange={() => toggle(kind)} />
        <MessageShape {kind} />
        {clusterPageWords.kinds[kind]}
      </label>
    {/each}
    <button type="button" class="button" onclick={openList}> Latest messages </button>
    {#if simulation?.isStopped}
      {#each simulation.messages.filter(({ lostAt }) => lostAt === null) as { id, from, to, message } (id)}
        <button type="button" class="button" onclick={() => simulation.dropMessage(id)}>
          Drop: {`${messageInWords(message)} ${from} → ${to}`}
        </button>
      {/each}
      {#each cluster.view.nodes.filter(({ id }) => simulation.electionAt(id) !== null) as { id } (id)}
        <button type="button" class="button" onclick={() => simulation.expireTimer(id)}>
          Let the timer of {id} run out
        </button>
      {/each}
    {/if}
  </div>
</Menu>

<style>
  label {
    display: flex;
    align-items: center;
    gap: var(--space-2);
    min-height: var(--control);
    padding: 0 var(--space-2);
  }
</style>
