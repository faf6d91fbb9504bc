<script lang="ts">
  import { memberToAsk } from '../logic/candidates.js';
  import { useJoinWizard } from '../state/join-wizard.svelte.js';
  import { useActions, useCluster, useI18n, useRouter } from '../../../state/context.js';

  /** First step: a new process of the supervisor, or a node that runs at an address. */
  const actions = useActions();
  const cluster = useCluster();
  const i18n = useI18n();
  const router = useRouter();
  const joinWizard = useJoinWizard();
  const t = $derived(i18n.t.members.wizard);
  const present = $derived(cluster.present);

  let address = $state('');
  let wrong = $state(false);

  const nobody = $derived(
    actions.whyNot('operator') ??
      (present.configuration.members.length === 0
        ? i18n.t.members.quorum.none
        : memberToAsk(present) === null
          ? i18n.t.actions.members.nobody
          : null),
  );
  const noSupervisor = $derived(present.supervisor === 'open' ? null : i18n.t.actions.noSupervisor);

  function look(event: SubmitEvent): void {
    event.preventDefault();
    wrong = !/^\S+:\d{1,5}$/.test(address.trim());
    if (!wrong) void joinWizard.check(address.trim());
  }

  /** Focuses the button if the user came from the action “Add a node”. */
  function focusIfAsked(button: HTMLButtonElement): void {
    if (router.params.add !== undefined) button.focus();
  }
</script>

<div class="new">
  <button
    type="button"
    class="button"
    disabled={(nobody ?? noSupervisor) !== null}
    title={nobody ?? noSupervisor}
    onclick={() => void joinWizard.startNew()}
    {@attach focusIfAsked}
  >
    {t.startNew}
  </button>
  <p class="eyebrow">{nobody ?? noSupervisor ?? t.startNewHint}</p>
</div>
<p class="or">{t.or}</p>
<form onsubmit={look} novalidate>
  <label class="field">
    {t.address}
    <input
      bind:value={address}
      placeholder="10.0.0.4:9000"
      autocomplete="off"
      autocapitalize="off"
      spellcheck="false"
      aria-invalid={wrong}
      aria-describedby="address-hint"
    />
  </label>
  <button class="button" disabled={nobody !== null} title={nobody}>{t.look}</button>
  <p id="address-hint" class={['eyebrow', { wrong }]}>{wrong ? t.badAddress : t.addressHint}</p>
</form>

<style>
  .new {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--space-2) var(--space-3);
  }

  .or {
    color: var(--ink-faint);
  }

  form {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    gap: var(--space-2);
    align-items: end;
  }

  form p {
    grid-column: 1 / -1;
  }

  .wrong {
    color: var(--crit);
  }
</style>
