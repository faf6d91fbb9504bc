<script lang="ts">
  import CatchUpBar from '../../../ui/CatchUpBar.svelte';
  import { stageOf } from '../order.js';
  import { rollOf } from '../logic/roll.js';
  import { useJoinWizard } from '../state/join-wizard.svelte.js';
  import { useMembership } from '../membership.svelte.js';
  import { useCluster, useI18n } from '../../../state/context.js';

  /** Third and fourth step: the node is a learner and catches up, then it is a voter. */
  const { id }: { id: string } = $props();

  const cluster = useCluster();
  const i18n = useI18n();
  const membership = useMembership();
  const joinWizard = useJoinWizard();
  const t = $derived(i18n.t.members.wizard);
  const order = $derived(membership.about(id));
  const stage = $derived(order && stageOf(order, cluster.present));
  const entry = $derived(rollOf(cluster.present).find(({ member }) => member.id === id));
  const stays = $derived(
    order?.order.kind === 'change' &&
      order.order.changes.some((change) => change.type === 'add' && change.learner === true),
  );
  const words = $derived.by(() => {
    if (entry?.part === 'voter') return t.done(id);
    if (entry?.part === 'learner') return stays ? t.stays(id) : t.catchingUp(id);
    return t.joining(id);
  });
  const over = $derived(
    stage?.at === 'failed' || entry?.part === 'voter' || (stays && entry?.part === 'learner'),
  );
</script>

<div role="status" data-field="joining">
  {#if stage?.at === 'failed'}
    <p class="problem">{i18n.t.failure.explain(stage.problem)}</p>
  {:else}
    <p><b>{words}</b></p>
  {/if}
</div>
{#if entry?.catchUp}<CatchUpBar catchUp={entry.catchUp} name={id} />{/if}
<div>
  <button type="button" class="button" onclick={() => joinWizard.reset()}>
    {over ? t.again : t.back}
  </button>
</div>

<style>
  .problem {
    color: var(--crit);
  }
</style>
