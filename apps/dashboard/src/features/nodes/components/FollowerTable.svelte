<script lang="ts">
  import type { NodeStatus } from '@quorate/contract';
  import CatchUpBar from '../../../ui/CatchUpBar.svelte';
  import { catchUpOf } from '../../../history/cluster/catch-up.js';
  import { href } from '../../../state/route.js';
  import { duration, integer } from '../../../i18n/notation.js';
  import { useI18n } from '../../../state/context.js';

  /** What a leader knows of its followers. */
  const { status }: { status: NodeStatus } = $props();

  const i18n = useI18n();
  const t = $derived(i18n.t.nodes);
</script>

<section class="card" aria-labelledby="followers-title">
  <h2 id="followers-title">{t.followers.title}</h2>
  {#if status.peers.length === 0}
    <p>{t.followers.none}</p>
  {:else}
    <!-- Only an element that takes the focus can be scrolled by keyboard. -->
    <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
    <div class="scroller" role="group" aria-labelledby="followers-title" tabindex="0">
      <table>
        <thead>
          <tr>
            <th scope="col">{t.followers.follower}</th>
            <th scope="col">{t.rows.progress}</th>
            <th scope="col">{t.rows.match}</th>
            <th scope="col">{t.rows.next}</th>
            <th scope="col">{t.rows.inflight}</th>
            <th scope="col">{t.rows.contact}</th>
          </tr>
        </thead>
        <tbody>
          {#each status.peers as peer (peer.id)}
            <tr data-peer={peer.id}>
              <th scope="row"><a class="mono" href={href('nodes', peer.id)}>{peer.id}</a></th>
              <td>
                {t.states[peer.state]}
                <CatchUpBar catchUp={catchUpOf(peer, status.commitIndex)} name={peer.id} />
              </td>
              <td class="mono">{integer(peer.match)}</td>
              <td class="mono">{integer(peer.next)}</td>
              <td class="mono">{integer(peer.inflight)}</td>
              <td class="mono">
                {peer.lastContactMs === null ? t.followers.never : duration(peer.lastContactMs)}
              </td>
            </tr>
          {/each}
        </tbody>
      </table>
    </div>
  {/if}
</section>

<style>
  a {
    color: var(--ink);
    font-weight: 600;
    line-height: 1.5rem;
  }

  td.mono {
    white-space: nowrap;
  }
</style>
