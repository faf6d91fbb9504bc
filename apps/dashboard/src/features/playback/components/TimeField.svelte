<script lang="ts">
  import { momentNear } from '../logic/moments.js';
  import { clock } from '../../../i18n/notation.js';
  import { useCluster, useI18n, usePlayhead } from '../../../state/context.js';

  /** Time of day of the playhead. It can be edited. */
  const cluster = useCluster();
  const i18n = useI18n();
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
  aria-label={i18n.t.time.at}
  aria-invalid={wrong}
  title={wrong ? i18n.t.time.wrongTime : undefined}
  value={typed ?? shown}
  oninput={({ currentTarget }) => (typed = currentTarget.value)}
  onchange={go}
  onkeydown={({ key }) => {
    if (key === 'Enter') go();
    if (key === 'Escape') leave();
  }}
/>
{#if wrong}
  <span role="alert">{i18n.t.time.wrongTime}</span>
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
