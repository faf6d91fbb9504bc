<script lang="ts">
  import { faceOf } from '../../../history/cluster/face.js';
  import { href } from '../../../state/route.js';
  import type { Scene } from '../logic/scene.js';
  import { duration, integer } from '../../../i18n/notation.js';
  import { useI18n, useRouter } from '../../../state/context.js';
  import Glyph from '../../../ui/Glyph.svelte';
  import StageTable from './StageTable.svelte';

  const { scene }: { scene: Scene } = $props();

  const i18n = useI18n();
  const router = useRouter();
  const t = $derived(i18n.t.stage.table);
  const rows = $derived(
    scene.view.nodes.map((node) => ({
      node,
      face: faceOf(node),
      log: scene.logs.find(({ id }) => id === node.id),
      progress: scene.progress.find(({ id }) => id === node.id),
      ballot: scene.ballots.find(({ candidate }) => candidate === node.id),
    })),
  );
  const columns = $derived([
    ...[t.node, t.role, t.term, t.votedFor, t.last, t.commit, t.applied],
    ...[t.match, t.next, t.election],
  ]);
  const figure = (value: number | undefined) => (value === undefined ? '–' : integer(value));
</script>

<StageTable title={t.nodes} {columns}>
  {#each rows as { node, face, log, progress, ballot } (node.id)}
    <tr data-node={node.id}>
      <th scope="row">
        <a
          href={href('cluster', null, { ...router.params, who: node.id })}
          aria-label={i18n.t.stage.inspect.node(node.id)}
        >
          {node.id}
        </a>
      </th>
      <td>
        <span class="role"><Glyph shape={face.shape} /> {i18n.t.cluster.faces[face.word]}</span>
        {#if ballot}
          · {i18n.t.stage.ballot(
            ballot.preVote,
            ballot.votes.filter(({ state }) => state === 'granted').length,
            ballot.needed,
          )}
        {/if}
      </td>
      <td>{node.status?.term ?? '–'}</td>
      <td>{node.status?.votedFor ?? '–'}</td>
      <td>{figure(log?.last)}</td>
      <td>{figure(log?.commit)}</td>
      <td>{figure(log?.applied)}</td>
      <td>{figure(progress?.match)}</td>
      <td>{figure(progress?.next)}</td>
      <td>{node.status?.electionInMs ? duration(node.status.electionInMs) : '–'}</td>
    </tr>
  {/each}
</StageTable>

<style>
  .role {
    display: inline-flex;
    align-items: center;
    gap: var(--space-1);
  }
</style>
