<script lang="ts">
  import Glyph from '../../../ui/Glyph.svelte';
  import { faceOf } from '../../../history/cluster/face.js';
  import { href } from '../../../state/route.js';
  import { useCluster, useI18n } from '../../../state/context.js';

  interface Props {
    title: string;
    voters: readonly string[];
    /** Voters needed for a decision. */
    needed: number;
  }
  /** One set of voters, and whether enough of them work. */
  const { title, voters, needed }: Props = $props();

  const cluster = useCluster();
  const i18n = useI18n();
  const t = $derived(i18n.t.members.quorum);
  const seats = $derived(
    voters.map((id) => {
      const node = cluster.view.nodes.find((one) => one.id === id);
      const works = cluster.view.availability.majorities.some(({ working }) =>
        working.includes(id),
      );
      return { id, works, shape: node ? faceOf(node).shape : ('silent' as const) };
    }),
  );
  const working = $derived(seats.filter(({ works }) => works).length);
</script>

<figure class={{ short: working < needed }}>
  <figcaption>{title}</figcaption>
  <ul>
    {#each seats as { id, works, shape } (id)}
      <li class={{ works }}>
        <a href={href('nodes', id)}>
          <Glyph {shape} />
          <span class="mono">{id}</span>
          <span class="hidden-text">{works ? t.works : t.missing}</span>
        </a>
      </li>
    {/each}
  </ul>
  <p>{t.needs(working, voters.length, needed)}</p>
</figure>

<style>
  figure {
    display: grid;
    gap: var(--space-2);
    min-width: 12rem;
    padding: var(--space-3);
    border: 1px solid var(--line);
    border-left: 3px solid var(--ok);
    border-radius: var(--radius-s);
    background: var(--inset);
  }

  .short {
    border-left-color: var(--crit);
  }

  figcaption,
  p {
    color: var(--ink-soft);
    font-size: var(--text-s);
  }

  ul {
    display: flex;
    flex-wrap: wrap;
    gap: var(--space-2);
  }

  li {
    border: 1px dashed var(--control-line);
    border-radius: var(--radius-s);
    background: var(--surface);
  }

  .works {
    border-style: solid;
  }

  a {
    display: flex;
    align-items: center;
    gap: var(--space-2);
    min-height: 2rem;
    padding: 0 var(--space-3);
    color: var(--ink);
    font-weight: 600;
    text-decoration: none;
  }

  li:not(.works) a {
    color: var(--ink-soft);
    font-weight: 400;
  }
</style>
