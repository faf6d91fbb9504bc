<script lang="ts">
  import { between, type Point } from '../../../ui/ring-layout.js';
  import type { Scene } from '../logic/scene.js';
  import { useI18n } from '../../../state/context.js';

  interface Props {
    scene: Scene;
    places: ReadonlyMap<string, Point>;
    /** Where links end around a node. */
    radius: number;
    address: (changes: Record<string, string>) => string;
    /** As `n1~n2`. */
    selected: string | null;
  }
  const { scene, places, radius, address, selected }: Props = $props();

  const i18n = useI18n();
  const pairs = $derived(
    scene.view.nodes.flatMap((one, at) =>
      scene.view.nodes.slice(at + 1).map((other) => ({
        key: `${one.id}~${other.id}`,
        ids: [one.id, other.id] as const,
        ends: endsOf(one.id, other.id),
        cut: isCut(one.id, other.id) || isCut(other.id, one.id),
      })),
    ),
  );

  function endsOf(one: string, other: string): [Point, Point] | null {
    const [from, to] = [places.get(one), places.get(other)];
    return from && to ? between(from, to, radius) : null;
  }

  /** Whether a node says that it has no connection to another, or that somebody has cut it. */
  function isCut(from: string, to: string): boolean {
    const status = scene.view.nodes.find(({ id }) => id === from)?.status;
    const connection = status?.connections.find(({ id }) => id === to);
    const fault = status?.faults?.some(({ peer, effect }) => peer === to && effect.type === 'cut');
    return connection?.connected === false || fault === true;
  }
</script>

{#each pairs as { key, ids, ends, cut } (key)}
  {#if ends}
    {@const [from, to] = ends}
    <a
      href={address({ between: key })}
      class={{ cut }}
      aria-label={i18n.t.stage.link(...ids)}
      aria-current={selected === key ? 'true' : undefined}
    >
      <line class="reach" x1={from.x} y1={from.y} x2={to.x} y2={to.y} />
      <line class="track" x1={from.x} y1={from.y} x2={to.x} y2={to.y} />
    </a>
  {/if}
{/each}

<style>
  a {
    outline: none;
  }

  .track {
    stroke: var(--line);
    stroke-width: 1;
  }

  /* What a finger can hit. */
  .reach {
    stroke: transparent;
    stroke-width: 24;
  }

  .cut .track {
    stroke: var(--crit);
    stroke-width: 1.5;
    stroke-dasharray: 2 6;
  }

  a:hover .track,
  a[aria-current] .track,
  a:focus-visible .track {
    stroke: var(--ink);
    stroke-width: 2;
  }
</style>
