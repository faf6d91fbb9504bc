<script lang="ts">
  import { StateHistory } from '@quorate/contract';
  import type { Address } from '../../api/node-stream.js';
  import { request } from '../../api/request.js';
  import StateEntry from './components/StateEntry.svelte';

  /** The calls and changes of one log entry that has changed a state. */
  const { node, state, index }: { node: Address; state: string; index: number } = $props();

  const path = $derived(`/states/${encodeURIComponent(state)}/history`);
  const query = $derived({ from: index, consistency: 'local' });
</script>

{#await request(node, { path, query }, StateHistory) then { items: [entry] }}
  {#if entry?.index === index}
    <ol aria-label="Actions">
      <StateEntry {entry} {state} />
    </ol>
  {/if}
{:catch}
  <p class="note">Its arguments and changes could not be read.</p>
{/await}
