<script lang="ts">
  import { backend } from '../../api/backend.js';
  import { useActions, useCluster } from '../../state/context.js';
  import Dialog from '../../ui/Dialog.svelte';
  import { findingOf, joinable } from './logic/finding.js';
  import { whyNoChange } from './member-actions.js';
  import { useJoinWizard } from './state/join-wizard.svelte.js';
  import { failureWords } from '../../text/failure.js';
  import { memberWords } from './words.js';

  /** Starts a node or takes its address, shows which node answers there, and joins it. */
  const { onclose }: { onclose: () => void } = $props();

  const actions = useActions();
  const cluster = useCluster();
  const wizard = useJoinWizard();
  const whyNot = $derived(actions.whyNot('operator') ?? whyNoChange(cluster.present));
  const { newNode } = $derived(wizard);
  const finding = $derived(
    newNode?.probed && newNode.address
      ? findingOf(newNode.probed, newNode.address, cluster.present)
      : null,
  );
  const isWaiting = $derived(newNode !== null && !newNode.probed && !newNode.problem);

  let address = $state('');
  let isInvalid = $state(false);
  let staysLearner = $state(false);

  function check(event: SubmitEvent): void {
    event.preventDefault();
    isInvalid = !/^\S+:\d{1,5}$/.test(address.trim());
    if (!isInvalid) void wizard.check(address.trim());
  }

  function close(): void {
    if (!wizard.isAdding) wizard.reset();
    onclose();
  }

  function join(): void {
    void wizard.join(staysLearner);
    close();
  }
</script>

<Dialog title="Add a node" onclose={close}>
  <div class="steps">
    {#if whyNot}<p class="problem">{whyNot}</p>{/if}
    {#if !cluster.runsElsewhere}
      <p class="row">
        <button
          type="button"
          class="button"
          disabled={whyNot !== null || isWaiting}
          onclick={() => void wizard.startNew()}
        >
          Start a new node
        </button>
        {#if !backend().isSimulated}<span class="eyebrow">
            One more process on this machine.
          </span>{/if}
      </p>
    {/if}
    {#if !backend().isSimulated}
      <form onsubmit={check}>
        <label class="field">
          Peer address of a node that runs elsewhere
          <input
            bind:value={address}
            placeholder="10.0.0.4:9000"
            autocomplete="off"
            autocapitalize="off"
            spellcheck="false"
            aria-invalid={isInvalid}
            aria-describedby="address-hint"
          />
        </label>
        <button class="button" disabled={whyNot !== null}>Check</button>
        <p id="address-hint" class={['eyebrow', { problem: isInvalid }]}>
          {isInvalid
            ? 'Enter host:port, for example 10.0.0.4:9000.'
            : 'host:port, with the RAFT_SERVER_PORT of that node. Start the node first.'}
        </p>
      </form>
    {/if}
    <div role="status">
      {#if newNode?.problem}
        <p class="problem">{failureWords.explain(newNode.problem)}</p>
        {#if newNode.problem.code === 'peer-unreachable'}<p>
            Is the node started? Did you enter its HTTP port instead of its peer port? Does a
            firewall block the port? Every member has to reach it.
          </p>{/if}
      {:else if newNode?.probed && finding}
        <b>{memberWords.wizard.findings[finding](newNode.probed.id)}</b>
        <p class="eyebrow mono">{newNode.address}</p>
      {:else if newNode}
        {newNode.address === null
          ? 'Starting a node…'
          : `${newNode.via ?? ''} is connecting to ${newNode.address}…`}
      {/if}
    </div>
    {#if newNode?.probed && finding && joinable.includes(finding)}
      <label class="row">
        <input type="checkbox" bind:checked={staysLearner} />
        <span>
          Keep as learner<br /><span class="eyebrow">
            It receives every entry but has no vote. You can promote it at any time.
          </span>
        </span>
      </label>
      <button type="button" class="button primary" disabled={whyNot !== null} onclick={join}>
        Join {newNode.probed.id}
      </button>
    {/if}
  </div>
</Dialog>

<style>
  .steps {
    display: grid;
    gap: var(--space-4);
  }

  .row {
    display: flex;
    align-items: center;
    gap: var(--space-3);
  }

  .button {
    flex: none;
  }

  form {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    gap: var(--space-1) var(--space-2);
    align-items: end;
  }

  .primary {
    justify-self: end;
  }
</style>
