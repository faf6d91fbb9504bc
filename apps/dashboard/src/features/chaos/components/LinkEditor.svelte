<script lang="ts">
  import type { FaultEffect } from '@quorate/contract';
  import { draftOf, noDraft, wayOf } from '../logic/draft.js';
  import { effectText, usual } from '../logic/effect-text.js';
  import { endsOf, reachability } from '../../../history/faults/reachability.js';
  import { isSameWay } from '../../../history/faults/ways.js';
  import { useCluster, useI18n, useRouter } from '../../../state/context.js';
  import Amounts from './Amounts.svelte';
  import FaultLine from '../FaultLine.svelte';

  /** The link from one node to another: its faults, and an editor for a new one. The address contains the draft. */
  const cluster = useCluster();
  const i18n = useI18n();
  const router = useRouter();
  const t = $derived(i18n.t.chaos);
  const way = $derived(wayOf(router.params.link, endsOf(cluster.view)));
  const link = $derived(reachability(cluster.view).find((one) => way && isSameWay(one, way)));
  const draft = $derived(draftOf(router.params, cluster.view));
  const effect = $derived(draft?.kind === 'link' ? draft.effect : usual.cut);
  const both = $derived(router.params.both !== undefined);
  const types = Object.keys(usual) as FaultEffect['type'][];

  const change = (changed: FaultEffect) => router.set({ effect: effectText(changed) });
</script>

{#if link}
  <section class="card" aria-labelledby="link-title" data-testid="link">
    <header>
      <h2 id="link-title">{t.link.title(link.from, link.to)}</h2>
      <button type="button" class="button" onclick={() => router.set(noDraft)}>
        {t.link.close}
      </button>
    </header>
    {#if link.error !== null}
      <p>{t.link.connection(link.error)}</p>
    {/if}
    {#if link.faults.length === 0}
      <p class="eyebrow">{t.link.none}</p>
    {:else}
      <ul>
        {#each link.faults as fault (fault.key)}
          <li><FaultLine {fault} /></li>
        {/each}
      </ul>
    {/if}
    <fieldset>
      <legend>{t.link.kind}</legend>
      {#each types as type (type)}
        <label>
          <input
            type="radio"
            name="effect"
            checked={effect.type === type}
            onchange={() => change(usual[type])}
          />
          {t.link.kinds[type]}
        </label>
      {/each}
    </fieldset>
    <Amounts {effect} {change} />
    <fieldset>
      <legend>{t.link.direction}</legend>
      <label>
        <input
          type="radio"
          name="both"
          checked={!both}
          onchange={() => router.set({ both: null })}
        />
        {t.link.oneWay(link.from, link.to)}
      </label>
      <label>
        <input type="radio" name="both" checked={both} onchange={() => router.set({ both: '1' })} />
        {t.link.bothWays}
      </label>
    </fieldset>
  </section>
{/if}

<style>
  section {
    display: grid;
    gap: var(--space-3);
    padding: var(--space-4);
  }

  header {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: var(--space-2);
  }

  fieldset {
    display: flex;
    flex-wrap: wrap;
    gap: var(--space-1) var(--space-4);
    min-width: 0;
    margin: 0;
    padding: 0;
    border: 0;
  }

  legend {
    padding: 0;
    color: var(--ink-faint);
    font-size: var(--text-s);
  }

  label {
    display: flex;
    align-items: center;
    gap: var(--space-1);
    min-height: 1.5rem;
  }
</style>
