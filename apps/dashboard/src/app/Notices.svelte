<script lang="ts">
  import type { Notice } from '../state/notices.svelte.js';
  import { failureText } from '../text/failure.js';
  import { count, say, type Sentences } from '../text/phrases.js';
  import { useNotices } from '../state/context.js';
  import Icon from '../ui/Icon.svelte';

  /** Short-lived notices of the page itself. They do not cover the time bar. */
  const notices = useNotices();

  const sentences: Sentences<Notice> = {
    failed: ({ problem }) => failureText(problem),
    interrupted: ({ text }) => text,
    replaced: () => 'This is a new cluster. The history of the old one was cleared.',
    returned: ({ node, events, missing }) =>
      missing > 0
        ? `Reconnected to ${node}: ${count(events, 'event')} received, ${count(missing, 'event')} missing. Events shows where.`
        : `Reconnected to ${node}: ${count(events, 'event')} received, none missing.`,
  };
</script>

<div role="log" aria-label="Notices">
  {#each notices.all as { id, notice } (id)}
    <p>
      <span>{say(sentences, notice)}</span>
      <button
        type="button"
        class="button icon"
        aria-label="Dismiss"
        data-repeats
        onclick={() => notices.dismiss(id)}
      >
        <Icon name="close" size={14} />
      </button>
    </p>
  {/each}
</div>

<style>
  div {
    position: absolute;
    right: var(--space-4);
    bottom: calc(100% + var(--space-3));
    display: grid;
    gap: var(--space-2);
    max-width: min(26rem, calc(100vw - 2rem));
  }

  p {
    display: flex;
    align-items: center;
    gap: var(--space-3);
    padding: var(--space-2) var(--space-2) var(--space-2) var(--space-4);
    border: 1px solid var(--control-line);
    border-radius: var(--radius-s);
    background: var(--surface);
    box-shadow: var(--shadow);
  }

  span {
    flex: 1;
  }
</style>
