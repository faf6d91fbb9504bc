<script lang="ts">
  import { href } from '../../../state/route.js';
  import type { Scene } from '../logic/scene.js';
  import { linkOf } from '../logic/traffic.js';
  import { useI18n, useRouter } from '../../../state/context.js';
  import StageTable from './StageTable.svelte';

  /** Who sends to whom, and how much: the ring as a table. */
  const { scene }: { scene: Scene } = $props();

  const i18n = useI18n();
  const router = useRouter();
  const t = $derived(i18n.t.stage.hearing);
  const ids = $derived(scene.view.nodes.map(({ id }) => id));
  const address = (changes: Record<string, string>) =>
    href('cluster', null, { ...router.params, ...changes });

  /** Both ways of a link are one subject, named in the order of the nodes. */
  function subjectOf(from: string, to: string): string {
    return ids.indexOf(from) < ids.indexOf(to) ? `${from}~${to}` : `${to}~${from}`;
  }

  function words(from: string, to: string): string {
    const status = scene.view.nodes.find(({ id }) => id === from)?.status;
    const connected = status?.connections.find(({ id }) => id === to)?.connected;
    const rate = scene.traffic.get(linkOf(from, to))?.rate ?? 0;
    if (rate > 0) return i18n.t.stage.perSecond(Math.round(rate));
    return connected === false ? t.not : t.quiet;
  }
</script>

<StageTable title={t.title} caption={t.caption} columns={[t.from, ...ids]}>
  {#each ids as from (from)}
    <tr>
      <th scope="row"><a href={address({ who: from })}>{from}</a></th>
      {#each ids as to (to)}
        <td>
          {#if from !== to}
            <a
              href={address({ between: subjectOf(from, to) })}
              aria-label="{from} → {to}: {words(from, to)}"
            >
              {words(from, to)}
            </a>
          {/if}
        </td>
      {/each}
    </tr>
  {/each}
</StageTable>
