<script lang="ts">
  import type { Rule } from './exercises/exercise.js';

  const { rule }: { rule: Rule } = $props();
</script>

<section class="card">
  <h2>Arguments of <code>{rule.id}</code></h2>
  <dl>
    {#each Object.entries(rule.parameters) as [parameter, fields] (parameter)}
      {#each Object.entries(fields) as [field, text] (field)}
        <dt class="mono">{parameter}.<b>{field}</b></dt>
        <dd translate="yes">{text}</dd>
      {/each}
    {/each}
    <dt><b>Returns</b></dt>
    <dd translate="yes">{rule.result}</dd>
  </dl>
</section>

<style>
  section {
    padding: var(--space-4);
  }

  dl {
    display: grid;
    align-items: baseline;
    column-gap: var(--space-4);
  }

  dt {
    margin-top: var(--space-2);
  }

  @media (width > 30rem) {
    dl {
      grid-template-columns: 11rem 1fr;
    }
  }
</style>
