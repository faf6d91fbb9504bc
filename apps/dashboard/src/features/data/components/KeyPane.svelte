<script lang="ts">
  import ActionButton from '../../../ui/ActionButton.svelte';
  import CopyButton from '../../../ui/CopyButton.svelte';
  import { facesOf } from '../logic/value-view.js';
  import { curlOf, requestOf } from '../logic/kv-request.js';
  import type { DataDesk } from '../state/data-desk.svelte.js';
  import type { OpenKey } from '../state/open-key.svelte.js';
  import { useActions, useCluster, useConfirmation, useI18n } from '../../../state/context.js';
  import Copies from './Copies.svelte';
  import { keyRemoval } from './key-removal.js';
  import KeyFacts from './KeyFacts.svelte';
  import PaneHead from './PaneHead.svelte';
  import ReadProblem from './ReadProblem.svelte';
  import ValueView from './ValueView.svelte';
  import { writeHindrance } from './write-hindrance.js';

  interface Props {
    readonly data: DataDesk;
    readonly open: OpenKey;
    readonly go: (place: { readonly prefix?: string }) => void;
  }
  const { data, open, go }: Props = $props();

  const actions = useActions();
  const cluster = useCluster();
  const confirmation = useConfirmation();
  const i18n = useI18n();
  const t = $derived(i18n.t.data);
  const { key } = $derived(open);
  const { answer, found } = $derived(open);
  const faces = $derived(found && facesOf(found.value));
  const hindrance = $derived(writeHindrance(actions, cluster.present, i18n.t));
  const curl = $derived(
    data.source &&
      curlOf(
        requestOf(data.source.address.url, {
          verb: 'get',
          key,
          consistency: data.source.consistency,
        }),
      ),
  );
  const removal = $derived(
    keyRemoval(i18n.t, key, {
      label: t.remove,
      name: t.removeName(key),
      unavailable: hindrance,
      run: () => void remove(),
    }),
  );

  /** Deletes the key only if it still has the value that is shown. */
  async function remove(): Promise<void> {
    if (!data.source || !found) return;
    const condition = { index: found.index };
    const operation = { verb: 'remove', key, condition } as const;
    await data.writes.perform(data.source.address, operation, found.value);
    data.reread();
  }
</script>

<article aria-labelledby="key-title" data-testid="key" aria-busy={open.isReading}>
  <PaneHead name={key} {go}>
    <CopyButton text={key} name={t.copyKey} />
  </PaneHead>
  {#if open.problem}
    <ReadProblem {data} problem={open.problem} again={() => data.reread()} />
  {/if}
  {#if answer && found && faces}
    <KeyFacts {answer} {found} />
    <div class="buttons">
      <button
        type="button"
        class="button primary"
        disabled={hindrance !== null || faces.text === null}
        title={hindrance ?? (faces.text === null ? t.editUnavailable : undefined)}
        onclick={() => data.startEdit()}
      >
        {t.edit}
      </button>
      <ActionButton action={removal} />
      {#if faces.text !== null}
        <CopyButton text={faces.text} name={t.copyValue} label={t.copyValue} />
      {/if}
      {#if curl}<CopyButton text={curl} name={t.copyCurl} label={t.copyCurl} />{/if}
    </div>
    {#if confirmation.isArmed(removal.id)}
      <p class="impact" id="{removal.id}-impact">
        {i18n.t.keys.removeImpact}
        {i18n.t.actions.confirm.takeBack}
      </p>
    {/if}
    <ValueView value={found.value} {faces} />
    <Copies {open} />
  {:else if answer}
    <div class="missing">
      <p>{t.noSuchKey}</p>
      <button
        type="button"
        class="button"
        disabled={hindrance !== null}
        onclick={() => data.startNew(key)}
      >
        {t.makeIt}
      </button>
    </div>
    <Copies {open} />
  {:else if open.isReading}
    <p class="missing">{t.reading}</p>
  {/if}
</article>

<style>
  article {
    display: grid;
    align-content: start;
    gap: var(--space-3);
    padding: var(--space-4);
  }

  .buttons {
    display: flex;
    flex-wrap: wrap;
    gap: var(--space-2);
  }

  .impact {
    color: var(--crit);
  }

  .missing {
    display: grid;
    justify-items: start;
    gap: var(--space-3);
    color: var(--ink-soft);
  }
</style>
