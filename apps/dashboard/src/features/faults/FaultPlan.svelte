<script lang="ts">
  import { ifLinks } from '../../actions/what-if/what-if.js';
  import { backend } from '../../api/backend.js';
  import {
    useActions,
    useCluster,
    useConfirmation,
    useOverlay,
    useRouter,
  } from '../../state/context.js';
  import ActionButton from '../../ui/ActionButton.svelte';
  import LinkEditor from './components/LinkEditor.svelte';
  import { type Draft, noDraft } from './draft.js';
  import { applyId } from './fault-actions.js';
  import { place } from './logic/plan.js';
  import { ttls, useFaultInjector } from './state/injector.svelte.js';
  import { presets } from './logic/presets.js';
  import { consequenceOf, draftName, whyUnplaced } from './plan-texts.js';
  import { roughDuration } from '../../text/notation.js';
  import ActionList from '../../ui/ActionList.svelte';

  /** A fault before it is applied, and what it would do to the cluster. */
  const { draft }: { draft: Draft } = $props();

  const actions = useActions();
  const cluster = useCluster();
  const confirmation = useConfirmation();
  const injector = useFaultInjector();
  const overlay = useOverlay();
  const router = useRouter();

  const effect = $derived(ifLinks(draft.rules, cluster.present));
  const { unplaced } = $derived(place(draft.rules, cluster.present));
  const apply = $derived(actions.find(applyId));

  function onkeydown({ key }: KeyboardEvent): void {
    // Dialogs are closed first.
    if (key === 'Escape' && !overlay.open && !confirmation.asked) router.set(noDraft);
  }
</script>

<svelte:document {onkeydown} />

<!-- It takes the focus, because it replaces the button that opened it. -->
<section
  class="card"
  aria-labelledby="plan-title"
  data-testid="plan"
  tabindex="-1"
  {@attach (section) => section.focus()}
>
  <h2 id="plan-title">{draftName(draft)}</h2>
  {#if draft.kind === 'link'}
    <LinkEditor link={draft.link} effect={draft.effect} both={draft.both} />
  {:else}
    <p class="eyebrow">
      {draft.kind === 'preset'
        ? presets[draft.preset].effect
        : 'Click a node to move it to the other side.'}
    </p>
  {/if}
  <p data-field="consequence" aria-live="polite" class={{ problem: effect.after.tolerance < 0 }}>
    {consequenceOf(effect)}
  </p>
  {#if apply}
    {#each new Set(unplaced.map(({ why }) => why)) as reason (reason)}
      <p class="problem">
        {whyUnplaced(
          reason,
          unplaced.filter(({ why }) => why === reason).map(({ rule }) => rule),
        )}
      </p>
    {/each}
    {#if !backend().isSimulated}
      <label class="field">
        Heals automatically after
        <select bind:value={injector.ttl}>
          {#each ttls as ttl (ttl)}
            <option value={ttl}>
              {roughDuration(ttl * 1_000)}
            </option>
          {/each}
        </select>
      </label>
    {/if}
  {:else}
    <p class="problem">Fault injection is disabled: start the nodes with QUORATE_CHAOS=on.</p>
    {#if !cluster.hasStore}
      <p>This needs RaftModule: a node with serveNode cannot inject faults.</p>
    {/if}
  {/if}
  <div>
    {#if apply}<ActionButton action={apply} />{/if}
    <button type="button" class="button" onclick={() => router.set(noDraft)}>Cancel</button>
  </div>
  {#if apply && draft.kind !== 'partition'}
    <p class="eyebrow">Or choose a preset:</p>
    <ActionList actions={actions.all.filter(({ id }) => id.startsWith('preset:'))} />
  {/if}
</section>

<style>
  section {
    display: grid;
    gap: var(--space-2);
    padding: var(--space-3);
    border-color: var(--control-line);
    outline: none;
  }

  div {
    display: flex;
    gap: var(--space-2);
  }

  div > :global(:first-child:enabled) {
    background: var(--ink);
    color: var(--surface);
  }
</style>
