<script lang="ts">
  import { type MessageKind, messageKinds } from '../../../history/flights/message-kind.js';
  import type { Traffic } from '../logic/traffic.js';
  import { useI18n } from '../../../state/context.js';
  import MessageShape from './MessageShape.svelte';

  interface Props {
    traffic: ReadonlyMap<string, Traffic>;
    hidden: ReadonlySet<MessageKind>;
    toggle: (kind: MessageKind) => void;
  }
  /** The kinds of messages, how many there are of each, and which are shown: the legend too. */
  const { traffic, hidden, toggle }: Props = $props();

  const i18n = useI18n();
  const t = $derived(i18n.t.stage);
  const rates = $derived(
    messageKinds.map((kind) => ({
      kind,
      rate: [...traffic.values()].reduce((sum, { kinds }) => sum + (kinds.get(kind) ?? 0), 0),
    })),
  );
</script>

<div class="chips" role="group" aria-label={t.filter}>
  {#each rates as { kind, rate } (kind)}
    <button type="button" aria-pressed={!hidden.has(kind)} onclick={() => toggle(kind)}>
      <MessageShape {kind} />
      {t.kinds[kind]}
      <span class="rate">{rate > 0 ? t.perSecond(Math.round(rate)) : ''}</span>
    </button>
  {/each}
</div>

<style>
  .chips {
    display: flex;
    flex-wrap: wrap;
    gap: var(--space-1);
  }

  button {
    display: inline-flex;
    align-items: center;
    gap: var(--space-1);
    min-height: 1.625rem;
    padding: 0 0.5rem;
    border: 1px solid var(--control-line);
    border-radius: 1rem;
    background: var(--surface);
    color: var(--ink);
    font-size: var(--text-s);
    cursor: pointer;
  }

  button[aria-pressed='false'] {
    border-style: dashed;
    color: var(--ink-faint);
    text-decoration: line-through;
  }

  .rate {
    color: var(--ink-faint);
  }
</style>
