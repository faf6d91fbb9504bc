<script lang="ts">
  import { clock } from '../../../i18n/notation.js';
  import { useI18n } from '../../../state/context.js';
  import { inWords, type Other } from './in-words.js';
  import OnStage from './OnStage.svelte';

  /** All events except elections, newest first. */
  const { happenings, now }: { happenings: readonly Other[]; now: number } = $props();

  const i18n = useI18n();
  const words = $derived(i18n.t.timeline.happenings);
  const most = 200;
</script>

<section class="card" aria-labelledby="happenings-title">
  <h2 id="happenings-title">{words.title}</h2>
  {#if happenings.length === 0}
    <p class="eyebrow">{words.none}</p>
  {:else}
    <ol>
      {#each happenings.slice(0, most) as happening (happening.key)}
        {@const { what, more } = inWords(happening, now, words)}
        <li>
          <time class="mono">{clock(happening.t)}</time>
          <span class="kind">{i18n.t.timeline.kinds[happening.kind]}</span>
          <span class="what">{what} <small>{more}</small></span>
          <OnStage t={happening.t} />
        </li>
      {/each}
    </ol>
    {#if happenings.length > most}
      <p class="eyebrow">{words.more(happenings.length - most)}</p>
    {/if}
  {/if}
</section>

<style>
  section {
    display: grid;
    gap: var(--space-2);
    padding: var(--space-3) var(--space-4);
  }

  li {
    display: grid;
    grid-template-columns: max-content 6rem minmax(0, 1fr) max-content;
    gap: var(--space-3);
    align-items: baseline;
    padding: 1px 0;
    border-bottom: 1px solid var(--line);
  }

  time,
  .kind,
  small {
    color: var(--ink-faint);
    font-size: var(--text-s);
  }

  .what {
    overflow-wrap: anywhere;
  }

  @media (max-width: 44rem) {
    li {
      grid-template-columns: max-content minmax(0, 1fr);
      gap: 0 var(--space-3);
    }

    .what {
      grid-column: 1 / -1;
      order: 1;
    }

    li > :global(a) {
      order: 2;
    }
  }
</style>
