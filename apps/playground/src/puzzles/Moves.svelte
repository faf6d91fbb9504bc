<script lang="ts">
  import { useCluster } from '@quorate/dashboard/parts';
  import { isOfOldTerm } from '../lessons/picture/queues.js';
  import { usePlayground } from '../page/context.js';
  import type { Board, Move } from './board.js';
  import NodeMoves from './NodeMoves.svelte';
  import { useSession } from './session.svelte.js';

  /** A button for each move that is possible now. */
  const { board }: { board: Board } = $props();
  const cluster = useCluster();
  const playground = usePlayground();
  const session = useSession();

  let heading = $state<HTMLElement>();
  let list = $state<HTMLElement>();
  const hasMessages = $derived(board.messages.length > 0);
  const count = $derived(board.count);
  const newestId = $derived(board.messages.at(-1)?.id);
  const old = $derived(
    playground.simulation?.messages.filter((one) => isOfOldTerm(one, cluster.view.nodes)) ?? [],
  );

  // A button may disappear with its move. From the heading, Tab leads to the next message.
  $effect(() => {
    if (count > 0 && session.isOwnMove && document.activeElement === document.body) {
      heading?.focus({ preventScroll: true });
    }
  });

  $effect(() => {
    if (hasMessages && session.isOwnMove) list?.scrollIntoView({ block: 'nearest' });
  });

  $effect(() => {
    if (newestId !== undefined) list?.scrollTo({ top: list.scrollHeight });
  });
</script>

{#snippet button(move: Move, label: string, name: string)}
  <button
    type="button"
    class="button"
    aria-label={name}
    data-repeats
    onclick={() => session.move(move)}
  >
    {label}
  </button>
{/snippet}

<ul aria-label="Nodes">
  {#each cluster.view.nodes as node (node.id)}
    <li><NodeMoves {node} /></li>
  {/each}
</ul>
<header>
  <h3 tabindex="-1" bind:this={heading}>
    Pending messages{hasMessages ? `: ${board.messages.length}` : ''}
  </h3>
  {#if board.messages.length > 1}{@render button('all', 'Deliver all', 'Deliver all')}{/if}
</header>
<ul class="messages" aria-label="Messages" bind:this={list}>
  {#each board.messages as { id, from, to, label, move } (id)}
    {const name = $derived(`${from} to ${to}: ${label}`)}
    <li class={{ old: old.some((one) => one.id === id) }}>
      <b class="mono">{from}→{to}</b>
      <p>{label}</p>
      {@render button(move, 'Deliver', `Deliver ${name}`)}
      {@render button(`drop ${move}`, 'Drop', `Drop ${name}`)}
    </li>
  {:else}
    <li>
      <span>
        None.
        {#if count > 0}
          A candidate asks again after a timeout, and a leader resends a lost entry after
          {session.puzzle.actions.includes('heartbeat') ? 'a heartbeat' : 'the follower restarts'}.
        {/if}
      </span>
    </li>
  {/each}
</ul>

<style>
  ul {
    scroll-margin-bottom: var(--foot);
    display: grid;
    gap: var(--space-1);
  }

  li,
  header {
    display: flex;
    align-items: center;
    gap: var(--space-1);
    min-height: var(--control);
  }

  header {
    justify-content: space-between;
  }

  h3 {
    font-size: inherit;
    outline: none;
  }

  b {
    margin-right: var(--space-1);
  }

  p {
    flex: 1;
    line-height: 1.2;
  }

  span {
    color: var(--ink-soft);
  }

  .old {
    color: var(--ink-faint);
  }

  .button {
    border-color: var(--control-line);
  }

  @media (width > 47rem) {
    .messages:has(> :nth-child(6)) {
      min-height: calc(6.75 * var(--control));
      /* Room for the focus ring. */
      margin-inline: -4px;
      padding: 4px;
      border-block: 1px solid var(--line);
      overflow-y: auto;
      grid-auto-rows: max-content;
    }
  }
</style>
