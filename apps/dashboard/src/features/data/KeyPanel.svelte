<script lang="ts">
  import { Consistency } from '@quorate/contract';
  import { elementIds } from '../../actions/element-ids.js';
  import type { KeyOperation } from './logic/kv-request.js';
  import { href } from '../../state/route.js';
  import { useKeys } from './state/keys.svelte.js';
  import { useActions, useCluster, useConfirmation, useI18n } from '../../state/context.js';
  import ActionButton from '../../ui/ActionButton.svelte';
  import { keyRemoval } from './components/key-removal.js';
  import Exchanges from './components/Exchanges.svelte';

  /** Sets, reads or removes one key, on a selected node and with a selected consistency. */
  const actions = useActions();
  const cluster = useCluster();
  const confirmation = useConfirmation();
  const i18n = useI18n();
  const keys = useKeys();
  const words = $derived(i18n.t.keys);

  let chosen = $state<string | null>(null);
  let consistency = $state<Consistency>('linearizable');
  let key = $state('');
  let value = $state('');

  const nodes = $derived(cluster.view.nodes.filter(({ url }) => url !== null));
  /** Keeps the user's choice even if the node is down. */
  const node = $derived(
    nodes.some(({ id }) => id === chosen)
      ? chosen
      : (nodes.find(({ leads }) => leads)?.id ?? nodes[0]?.id ?? null),
  );
  const health = $derived(cluster.view.verdict.health);
  const possible = $derived(node !== null && key !== '' && actions.whyNot('writer') === null);
  const note = $derived(
    actions.whyNot('writer') ??
      (health === 'quorum-lost' ? words.noQuorum : health === 'no-leader' ? words.noLeader : null),
  );
  const removal = $derived(
    keyRemoval(i18n.t, key, {
      label: words.verbs.remove,
      name: words.verbs.remove,
      unavailable: possible && health !== 'quorum-lost' ? null : (note ?? words.noKey),
      run: () => ask({ verb: 'remove', key }),
    }),
  );

  function ask(operation: KeyOperation): void {
    if (node !== null && possible) void keys.perform(node, operation);
  }

  /** Enter in the Key field submits the form, so this must change nothing. */
  function submit(event: SubmitEvent): void {
    event.preventDefault();
    ask({ verb: 'get', key, consistency });
  }
</script>

<section class="card" aria-labelledby="keys-title">
  <header>
    <h2 id="keys-title">{words.title}</h2>
    <label class="field">
      {words.ask}
      <select
        value={node}
        onchange={({ currentTarget }) => (chosen = currentTarget.value)}
        disabled={node === null}
      >
        {#each nodes as { id, leads, liveness } (id)}
          <option value={id}>{words.node(id, leads, liveness)}</option>
        {/each}
      </select>
    </label>
    <label class="field">
      {words.reads}
      <select
        value={consistency}
        onchange={({ currentTarget }) => (consistency = Consistency.parse(currentTarget.value))}
      >
        {#each Consistency.options as level (level)}
          <option value={level}>{words.levels[level]}</option>
        {/each}
      </select>
    </label>
    <a class="button" href={href('data')}>{words.all}</a>
  </header>
  <form aria-label={words.form} onsubmit={submit}>
    <label class="field">
      {words.key}
      <input
        id={elementIds.key}
        bind:value={key}
        autocomplete="off"
        autocapitalize="off"
        spellcheck="false"
      />
    </label>
    <label class="field value">
      {words.value}
      <textarea bind:value rows="1" spellcheck="false"></textarea>
    </label>
    <div>
      <button
        type="button"
        class="button primary"
        disabled={!possible || health === 'quorum-lost'}
        onclick={() => ask({ verb: 'set', key, value })}
      >
        {words.verbs.set}
      </button>
      <button class="button" disabled={!possible}>{words.verbs.get}</button>
      <ActionButton action={removal} />
    </div>
  </form>
  {#if confirmation.isArmed(removal.id)}
    <p class="note" id="{removal.id}-impact">
      {words.removeImpact}
      {i18n.t.actions.confirm.takeBack}
    </p>
  {/if}
  {#if note}<p class="note" data-field="note">{note}</p>{/if}
  <Exchanges />
</section>

<style>
  section {
    display: grid;
    gap: var(--space-3);
    padding: var(--space-3) var(--space-4) var(--space-4);
  }

  header {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--space-2) var(--space-4);
  }

  h2 {
    margin-right: auto;
  }

  header .field {
    grid-auto-flow: column;
    align-items: center;
    gap: var(--space-2);
  }

  form {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(11rem, 100%), 1fr));
    align-items: end;
    gap: var(--space-2) var(--space-3);
  }

  textarea {
    resize: vertical;
    field-sizing: content;
    max-height: 12rem;
  }

  div {
    display: flex;
    flex-wrap: wrap;
    gap: var(--space-2);
  }

  .button {
    min-width: 3.75rem;
  }

  .note {
    color: var(--warn);
  }
</style>
