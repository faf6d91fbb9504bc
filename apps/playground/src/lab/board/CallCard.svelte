<script lang="ts">
  import { rules } from '../exercises/catalogue.js';
  import type { ShownCall } from '../sandbox/outcome.js';
  import { differingFields } from './difference.js';
  import Value from './Value.svelte';

  /** One call of a student's function: its arguments, and its answer if it gave one. */
  const { call, isOpen }: { call: ShownCall & { isHarmful?: boolean }; isOpen: boolean } = $props();
  const hasAnswer = $derived(call.answer !== undefined);
  const isHarmful = $derived(!hasAnswer || call.isHarmful);
  const marked = $derived(call.differs ? differingFields(call) : []);
  const rule = $derived(rules.find(({ id }) => id === call.decision));
</script>

<details
  class={{ harmful: isHarmful }}
  open={isOpen || isHarmful || !!call.output}
  data-testid="call"
>
  <summary>
    {call.node} calls <b class="mono">{call.decision}</b>
    {#if isHarmful}<mark>{hasAnswer ? 'harmful' : 'fails'}</mark>{/if}
  </summary>
  {#each Object.keys(rule?.parameters ?? {}) as name, at (name)}
    <div class="mono"><Value value={call.args[at]} prefix="{name}." /></div>
  {/each}
  {#if hasAnswer}
    <div class="mono answer">
      <!-- The answer of persist includes the defaults of the fields that were not saved. -->
      <span>{call.decision === 'persist' ? 'after the restart' : 'returns'}</span>
      <div><Value value={call.answer} {marked} /></div>
      {#if call.differs}
        <span>figure 2</span>
        <div><Value value={call.expected} {marked} /></div>
      {/if}
    </div>
  {/if}
  {#if call.output}
    <div class="mono output"><b>console:</b> {call.output}</div>
  {/if}
</details>

<style>
  details {
    border: 1px solid var(--line);
    border-radius: var(--radius-s);
    background: var(--surface);
    overflow-wrap: anywhere;
  }

  summary,
  details > div {
    padding: var(--space-1) var(--space-2);
  }

  summary {
    cursor: pointer;
  }

  details > div {
    border-top: 1px solid var(--line);
    font-size: var(--text-s);
    line-height: 1.3;
  }

  .answer {
    display: grid;
    grid-template-columns: 12ch minmax(0, 1fr);
    gap: var(--space-1) var(--space-2);
    border-radius: 0 0 var(--radius-s) var(--radius-s);
    background: var(--inset);
  }

  .answer:has(:global(dl)) {
    grid-template-columns: minmax(0, 1fr);
  }

  .answer > span {
    align-self: end;
    font-family: var(--sans);
  }

  .output {
    white-space: pre-wrap;
  }

  .harmful {
    border-color: var(--crit);
  }

  .harmful .answer {
    background: var(--crit-wash);
  }

  mark {
    margin-left: var(--space-1);
    display: inline-block;
    background: none;
    color: var(--crit);
    font-weight: 600;
  }
</style>
