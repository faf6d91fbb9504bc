<script lang="ts">
  import { momentNear } from '../logic/moments.js';
  import { clock } from '../../../text/notation.js';
  import { useCluster, usePlayhead } from '../../../state/context.js';

  /** Time of day of the playhead. It can be edited. */
  const cluster = useCluster();
  const playhead = usePlayhead();

  const shown = $derived(clock(cluster.view.at));
  let typed = $state<string | null>(null);
  let wrong = $state(false);

  function go(): void {
    if (typed === null || typed === shown) return leave();
    const t = momentNear(typed, playhead.time);
    wrong = t === null;
    if (t === null) return;
    playhead.seek(t);
    leave();
  }

  function leave(): void {
    typed = null;
    wrong = false;
  }
</script>

<input
  class="button mono"
  type="text"
  size="12"
  aria-label="Time of day"
  aria-invalid={wrong}
  title={wrong ? 'Enter a time like 14:03:09.120, within the recorded period.' : undefined}
  value={typed ?? shown}
  oninput={({ currentTarget }) => (typed = currentTarget.value)}
  onchange={go}
  onkeydown={({ key }) => {
    if (key === 'Enter') go();
    if (key === 'Escape') leave();
  }}
/>
{#if wrong}
  <span role="alert">Enter a time like 14:03:09.120, within the recorded period.</span>
{/if}

<style>
  input {
    width: 7.5rem;
    cursor: text;
  }

  input[aria-invalid='true'] {
    border-color: var(--crit);
  }

  span {
    color: var(--crit);
    font-size: var(--text-s);
  }
</style>
