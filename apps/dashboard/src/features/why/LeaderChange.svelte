<script lang="ts">
  import { say } from '../../text/phrases.js';
  import { useCluster } from '../../state/context.js';
  import { explainWhy } from './logic/explain.js';
  import { explanationWords } from './explanation-words.js';

  /** Says in one sentence why the leader that was elected at this time took over. */
  const { electedAt }: { electedAt: number } = $props();

  const cluster = useCluster();
  const [answer] = $derived(
    explainWhy({ kind: 'change' }, cluster.history, cluster.history.viewAt(electedAt)),
  );
</script>

{#if answer}{say(explanationWords.causes, answer.cause)}{/if}
