<script lang="ts">
  import { Consistency } from '@quorate/contract';
  import { onDestroy, untrack } from 'svelte';
  import { groupId, keyId, type Row } from './logic/tree-rows.js';
  import { DataDesk } from './state/data-desk.svelte.js';
  import { useDrafts } from './state/drafts.js';
  import type { Source } from './state/key-browser.svelte.js';
  import { useCluster, useI18n, usePlayhead, useRouter } from '../../state/context.js';
  import GroupPane from './components/GroupPane.svelte';
  import KeyEditor from './components/KeyEditor.svelte';
  import KeyPane from './components/KeyPane.svelte';
  import KeysPanel from './components/KeysPanel.svelte';
  import Toolbar from './components/Toolbar.svelte';
  import WriteList from './components/WriteList.svelte';

  const cluster = useCluster();
  const i18n = useI18n();
  const playhead = usePlayhead();
  const router = useRouter();
  const drafts = useDrafts();
  const t = $derived(i18n.t.data);
  const data = new DataDesk(drafts);
  onDestroy(() => data.close());

  // The address says what is looked at; each value stays the same while what it is made of does.
  const params = $derived(router.params);
  const key = $derived(params.key ?? null);
  const prefix = $derived(params.prefix ?? '');
  const text = $derived(params.q ?? '');
  const consistency = $derived(
    Consistency.safeParse(params.level).data ?? ('linearizable' as const),
  );
  /** The node to read from if the user has not selected one: the leader, else the previous node. */
  let before: string | null = null;
  const node = $derived.by(() => {
    const nodes = cluster.present.nodes.filter(({ url }) => url !== null);
    const chosen =
      nodes.find(({ id }) => id === params.node) ??
      nodes.find(({ leads }) => leads) ??
      nodes.find(({ id }) => id === before) ??
      nodes.find(({ liveness }) => liveness === 'live') ??
      nodes[0];
    before = chosen?.id ?? null;
    return before;
  });
  const url = $derived(node === null ? null : (cluster.addressOf(node)?.url ?? null));
  const source = $derived<Source | null>(
    node === null || url === null ? null : { address: { id: node, url }, consistency },
  );
  const selected = $derived(key === null ? groupId(prefix) : keyId(key));

  $effect(() => {
    const asked = source;
    untrack(() => data.ask(asked, key ?? prefix));
  });
  $effect(() => {
    const shown = key;
    untrack(() => data.show(shown));
  });
  $effect(() => {
    const asked = source;
    const wanted = text;
    untrack(() => {
      if (asked === null || wanted === '') data.search.stop();
      else data.search.find(asked, wanted);
    });
  });
  // Retry failed reads when there is a leader again.
  const leader = $derived(cluster.present.leadership.leader);
  $effect(() => {
    if (leader !== null) untrack(() => data.retry());
  });
  $effect(() => {
    if (node === null) return;
    const take = (changed: Parameters<typeof data.told>[0]) =>
      data.told(changed, performance.now());
    return cluster.watchKeys({ node, prefix: '', take });
  });

  /** Shows a key or a group beside the tree; without both, all keys. */
  function go(place: { readonly key?: string; readonly prefix?: string }): void {
    const others = Object.entries(params).filter(([name]) => name !== 'key' && name !== 'prefix');
    router.go('data', null, { ...Object.fromEntries(others), ...place });
  }

  function choose(row: Row): void {
    if (row.kind === 'key') go({ key: row.key });
    if (row.kind !== 'group') return;
    if (row.id === selected || !row.isOpen) data.browser.toggle(row.prefix);
    if (row.id !== selected) go({ prefix: row.prefix });
  }
</script>

<div class={['page', { detail: key !== null || data.edit !== null }]}>
  <div class="top">
    <h1>{i18n.t.shell.pages.data}</h1>
    <Toolbar
      {node}
      {consistency}
      {text}
      set={router.set.bind(router)}
      newKey={() => data.startNew(prefix)}
    />
    {#if !playhead.isLive}
      <p class="note" role="note">{t.pastNote}</p>
    {/if}
  </div>
  <div class="keys card">
    <KeysPanel {data} {node} {text} {selected} {choose} newKey={() => data.startNew('')} />
  </div>
  <div class="pane card">
    {#if data.edit}
      <KeyEditor
        {data}
        edit={data.edit}
        written={(written: string) => {
          data.endEdit();
          if (written !== key) go({ key: written });
        }}
      />
    {:else if data.open}
      {#key data.open}
        <KeyPane {data} open={data.open} {go} />
      {/key}
    {:else}
      {#key prefix}
        <GroupPane {data} {prefix} {go} />
      {/key}
    {/if}
    <WriteList {data} />
  </div>
</div>

<style>
  .page {
    display: grid;
    grid-template: auto minmax(0, 1fr) / minmax(18rem, 2fr) minmax(0, 3fr);
    gap: var(--space-3);
    height: calc(100dvh - 6rem);
    min-height: 30rem;
  }

  .top {
    grid-column: 1 / -1;
  }

  h1 {
    margin-bottom: var(--space-2);
  }

  .note {
    margin-top: var(--space-2);
    color: var(--warn);
  }

  .keys {
    display: flex;
    flex-direction: column;
    min-height: 0;
    overflow: hidden;
  }

  .pane {
    display: flex;
    flex-direction: column;
    min-height: 0;
    overflow: auto;
  }

  @media (max-width: 60rem) {
    .page {
      display: flex;
      flex-direction: column;
      height: auto;
    }

    .keys {
      height: 60dvh;
    }

    /* On a narrow screen, show either the tree or the selected key. */
    .detail .keys {
      display: none;
    }
  }
</style>
