<script lang="ts">
  import { say } from '../../i18n/phrases.js';
  import { useCluster, useI18n } from '../../state/context.js';
  import { explainWhy } from './logic/explain.js';

  /** Says in one sentence why the leader that was elected at this time took over. */
  const { electedAt }: { electedAt: number } = $props();

  const cluster = useCluster();
  const i18n = useI18n();
  const [answer] = $derived(
    explainWhy({ kind: 'change' }, cluster.history, cluster.history.viewAt(electedAt)),
  );
</script>

{#if answer}{say(i18n.t.explanations.causes, answer.cause)}{/if}
