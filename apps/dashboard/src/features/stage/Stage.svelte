<script lang="ts">
  import { onMount } from 'svelte';
  import { MediaQuery } from 'svelte/reactivity';
  import Commentary from './components/Commentary.svelte';
  import LogMatrix from './components/LogMatrix.svelte';
  import MessageChips from './components/MessageChips.svelte';
  import MessageTable from './components/MessageTable.svelte';
  import StageRing from './components/StageRing.svelte';
  import StageTables from './components/StageTables.svelte';
  import { hiddenKinds, withoutParam } from './hidden-kinds.js';
  import { type MessageKind, messageKinds } from '../../history/flights/message-kind.js';
  import { integer } from '../../i18n/notation.js';
  import {
    useAppearance,
    useCluster,
    useI18n,
    usePlayhead,
    usePreferences,
    useRouter,
  } from '../../state/context.js';
  import { Stage } from './state/stage.svelte.js';

  const appearance = useAppearance();
  const cluster = useCluster();
  const i18n = useI18n();
  const playhead = usePlayhead();
  const preferences = usePreferences();
  const router = useRouter();
  const stage = new Stage(cluster, playhead);
  const phone = new MediaQuery('(max-width: 44rem)');

  onMount(() => stage.start());

  const t = $derived(i18n.t.stage);
  const still = $derived(appearance.reducedMotion);
  const asTable = $derived.by(() => {
    const { stage: chosen } = preferences.chosen;
    return chosen === 'suited' ? still && phone.current : chosen === 'table';
  });
  const hidden = $derived(hiddenKinds(router.params));
  const summary = $derived.by(() => {
    const rate = [...stage.scene.traffic.values()].reduce((sum, link) => sum + link.rate, 0);
    return t.ringSummary(integer(Math.round(rate)));
  });

  function toggle(kind: MessageKind): void {
    const other = new Set(messageKinds.filter((one) => hidden.has(one) !== (one === kind)));
    router.set({ without: withoutParam(other) });
  }
</script>

<header>
  <h1>{i18n.t.shell.pages.stage}</h1>
  <p class="eyebrow">
    {playhead.isLive && stage.lagMs >= 1_000 ? t.lag(stage.lagMs / 1_000) : ''}
  </p>
  <label>
    <input
      type="checkbox"
      checked={asTable}
      onchange={({ currentTarget }) =>
        preferences.choose('stage', currentTarget.checked ? 'table' : 'ring')}
    />
    {t.asTable}
  </label>
</header>
{#if asTable}
  <MessageChips traffic={stage.scene.traffic} {hidden} {toggle} />
  <StageTables {stage} {hidden} />
{:else}
  <div class="stage">
    <section class="card ring" aria-label={t.ring}>
      <StageRing {stage} {hidden} moving={!still} {summary} />
      <MessageChips traffic={stage.scene.traffic} {hidden} {toggle} />
    </section>
    <div class="beside">
      <Commentary {stage} />
      {#if !playhead.isLive}
        <section class="card messages">
          <MessageTable {stage} {hidden} most={12} />
        </section>
      {/if}
    </div>
    <div class="logs"><LogMatrix scene={stage.scene} /></div>
  </div>
{/if}

<style>
  header {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    gap: var(--space-1) var(--space-4);
    margin-bottom: var(--space-3);
  }

  label {
    display: inline-flex;
    align-items: center;
    gap: var(--space-1);
    min-height: 1.5rem;
    color: var(--ink-soft);
  }

  /* One below the other: the ring first, as high as a small screen lets it be. */
  .stage {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    grid-template-rows: clamp(22rem, 100dvh - 14rem, 34rem);
    gap: var(--space-3);
  }

  .ring {
    display: grid;
    grid-template-rows: minmax(14rem, 1fr) auto;
    padding: var(--space-3);
  }

  .beside {
    display: flex;
    flex-direction: column;
    gap: var(--space-3);
    min-width: 0;
    min-height: 20rem;
  }

  .beside > :global(:first-child) {
    flex: 1 1 0;
  }

  .messages {
    flex: 1 1 0;
    min-height: 8rem;
    padding: var(--space-3) var(--space-4);
    overflow-y: auto;
  }

  .logs {
    min-width: 0;
  }

  /* The ring stands above the logs; beside both there is room for the commentary, and for what is inspected. */
  @container page (min-width: 48rem) {
    .stage {
      flex: 1 1 0;
      grid-template:
        'ring beside' minmax(min(26rem, 62dvh), 1fr)
        'logs beside' auto
        / minmax(0, 1fr) clamp(16rem, 28cqi, 26rem);
      min-height: 0;
    }

    .ring {
      grid-area: ring;
    }

    .logs {
      grid-area: logs;
    }

    .beside {
      grid-area: beside;
      min-height: 0;
    }
  }
</style>
