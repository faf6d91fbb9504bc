<script lang="ts">
  import { sizeText } from '@quorate/contract';
  import type { CatchUp } from '../../../history/cluster/catch-up.js';
  import { count } from '../../../text/phrases.js';

  /** A follower's replication progress as a bar and in words. */
  const { catchUp, name }: { catchUp: CatchUp; name: string } = $props();

  const percent = $derived(Math.floor(catchUp.share * 100));
  const words = $derived(
    catchUp.missing === 0
      ? 'up to date'
      : catchUp.by === 'snapshot'
        ? `snapshot ${percent} %, ${sizeText(catchUp.missing)} left`
        : catchUp.share === 0
          ? 'no entries yet'
          : `${count(catchUp.missing, 'entry', 'entries')} behind`,
  );
</script>

<div class="catch-up">
  <progress max="100" value={percent} aria-label="Replication progress of {name}"></progress>
  <span>{words}</span>
</div>

<style>
  .catch-up {
    display: grid;
    gap: 2px;
    min-width: 6rem;
    max-width: 12rem;
  }

  progress {
    width: 100%;
    height: 5px;
    overflow: hidden;
    border: 0;
    border-radius: 3px;
    background: var(--line);
    appearance: none;
  }

  progress::-webkit-progress-bar {
    background: var(--line);
  }

  progress::-webkit-progress-value {
    background: var(--follower);
  }

  progress::-moz-progress-bar {
    background: var(--follower);
  }

  span {
    color: var(--ink-faint);
    font-size: var(--text-s);
  }
</style>
