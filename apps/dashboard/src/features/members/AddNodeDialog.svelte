<script lang="ts">
  import { backend } from '../../api/backend.js';
  import { useActions, useCluster, useI18n } from '../../state/context.js';
  import Dialog from '../../ui/Dialog.svelte';
  import { findingOf, joinable } from './logic/finding.js';
  import { whyNoChange } from './member-actions.js';
  import { useJoinWizard } from './state/join-wizard.svelte.js';

  /** Starts a node or takes its address, shows which node answers there, and joins it. */
  const { onclose }: { onclose: () => void } = $props();

  const actions = useActions();
  const cluster = useCluster();
  const i18n = useI18n();
  const wizard = useJoinWizard();
  const t = $derived(i18n.t.members.wizard);
  const whyNot = $derived(actions.whyNot('operator') ?? whyNoChange(cluster.present, i18n.t));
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

<Dialog title={t.title} onclose={close}>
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
          {t.startNew}
        </button>
        {#if !backend().isSimulated}<span class="eyebrow">{t.startNewHint}</span>{/if}
      </p>
    {/if}
    {#if !backend().isSimulated}
      <form onsubmit={check}>
        <label class="field">
          {t.address}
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
        <button class="button" disabled={whyNot !== null}>{t.check}</button>
        <p id="address-hint" class={['eyebrow', { problem: isInvalid }]}>
          {isInvalid ? t.badAddress : t.addressHint}
        </p>
      </form>
    {/if}
    <div role="status">
      {#if newNode?.problem}
        <p class="problem">{i18n.t.failure.explain(newNode.problem)}</p>
        {#if newNode.problem.code === 'peer-unreachable'}<p>{t.unreachable}</p>{/if}
      {:else if newNode?.probed && finding}
        <b>{t.findings[finding](newNode.probed.id)}</b>
        <p class="eyebrow mono">{newNode.address}</p>
      {:else if newNode}
        {newNode.address === null ? t.starting : t.checking(newNode.via ?? '', newNode.address)}
      {/if}
    </div>
    {#if newNode?.probed && finding && joinable.includes(finding)}
      <label class="row">
        <input type="checkbox" bind:checked={staysLearner} />
        <span>{t.stay}<br /><span class="eyebrow">{t.stayHint}</span></span>
      </label>
      <button type="button" class="button primary" disabled={whyNot !== null} onclick={join}>
        {i18n.t.actions.join.name(newNode.probed.id)}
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
