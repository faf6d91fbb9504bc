<script lang="ts">
  import { type Problem, problemOf } from '../../api/failure.js';
  import { useActions, useCluster } from '../../state/context.js';
  import { failureText } from '../../text/failure.js';
  import { whyNoChange } from './member-actions.js';
  import { useMembership } from './membership.svelte.js';

  /** Adds a node that was started elsewhere. */
  const actions = useActions();
  const cluster = useCluster();
  const membership = useMembership();
  const whyNot = $derived(actions.whyNot('operator') ?? whyNoChange(cluster.present));

  let address = $state('');
  let isAdding = $state(false);
  let added = $state<string | null>(null);
  let problem = $state.raw<Problem | null>(null);

  async function add(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    if (isAdding) return;
    isAdding = true;
    added = null;
    problem = null;
    try {
      added = await membership.addAt(address.trim());
      address = '';
    } catch (error) {
      problem = problemOf(error, 'change');
    } finally {
      isAdding = false;
    }
  }
</script>

<form onsubmit={add}>
  <label class="field">
    Peer address of a node that runs elsewhere
    <input
      bind:value={address}
      required
      placeholder="10.0.0.4:9000"
      autocomplete="off"
      autocapitalize="off"
      spellcheck="false"
    />
  </label>
  <button class="button" disabled={whyNot !== null} aria-disabled={isAdding}>
    {isAdding ? 'Adding…' : 'Add'}
  </button>
  <p role="status" class={problem ? 'problem' : 'eyebrow'}>
    {#if problem}
      {failureText(problem)}
    {:else if added !== null}
      {added} was added.
    {:else}
      {whyNot ?? 'Start the node first. The port is its RAFT_SERVER_PORT.'}
    {/if}
  </p>
</form>

<style>
  form {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    gap: var(--space-1) var(--space-2);
    align-items: end;
    max-width: 26rem;
  }

  p {
    grid-column: 1 / -1;
    overflow-wrap: anywhere;
  }
</style>
