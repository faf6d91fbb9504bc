<script lang="ts">
  import { useI18n } from '../../../state/context.js';

  const i18n = useI18n();
  const t = $derived(i18n.t.stage.log.legend);
  const boxes = ['solid', 'hatched', 'missing', 'snapshot'] as const;
  const bars = ['durable', 'commit', 'applied'] as const;
</script>

<ul>
  {#each boxes as name (name)}
    <li><i class={name} aria-hidden="true"></i>{t[name]}</li>
  {/each}
  <li><span class="crit" aria-hidden="true">✂</span>{t.conflict}</li>
  <li><span aria-hidden="true">⚙</span>{t.configuration}</li>
  <li><span aria-hidden="true">∅</span>{t['no-op']}</li>
  {#each bars as name (name)}
    <li><b class={name} aria-hidden="true"></b>{t[name]}</li>
  {/each}
  <li><span class="leader" aria-hidden="true">●</span>{t.match}</li>
  <li><span class="leader" aria-hidden="true">▼</span>{t.next}</li>
</ul>

<style>
  ul {
    display: flex;
    flex-wrap: wrap;
    gap: var(--space-1) var(--space-3);
    color: var(--ink-soft);
    font-size: var(--text-s);
  }

  li {
    display: inline-flex;
    align-items: center;
    gap: var(--space-1);
  }

  i {
    width: 14px;
    height: 12px;
    border: 1px solid var(--ink-faint);
  }

  .solid {
    border-width: 3px 0 0;
    background: color-mix(in oklab, var(--ink-faint) 26%, transparent);
  }

  .hatched {
    background: repeating-linear-gradient(-45deg, var(--ink-faint) 0 1px, transparent 1px 4px);
  }

  .missing {
    border-style: dotted;
  }

  .snapshot {
    border-radius: 3px;
    background: var(--inset);
  }

  b {
    width: 16px;
    height: 2.5px;
    background: var(--ink);
  }

  .durable {
    height: 1.5px;
    background: var(--ink-faint);
  }

  .applied {
    background: var(--follower);
  }

  .leader {
    color: var(--leader);
  }

  .crit {
    color: var(--crit);
  }
</style>
