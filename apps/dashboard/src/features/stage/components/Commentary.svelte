<script lang="ts">
  import { commentaryAt } from '../logic/commentary.js';
  import { evidenceOf } from '../logic/evidence-links.js';
  import { href } from '../../../state/route.js';
  import { clock, integer } from '../../../i18n/notation.js';
  import { say } from '../../../i18n/phrases.js';
  import { useI18n, useRouter } from '../../../state/context.js';
  import ScrollingList from '../../../ui/ScrollingList.svelte';
  import type { Stage } from '../state/stage.svelte.js';

  /** Explains what the ring shows: a sentence for each event up to the time shown. */
  const { stage }: { stage: Stage } = $props();

  const i18n = useI18n();
  const router = useRouter();
  const t = $derived(i18n.t.commentary);
  /** Sentences shown at most. */
  const most = 24;

  const view = $derived(stage.scene.view);
  const remarks = $derived(
    commentaryAt(stage.cluster.history, view.at, most).map((remark) => ({
      ...remark,
      said: say(t.remarks, remark.content),
      evidence: evidenceOf(stage.cluster.history, remark),
    })),
  );
  const now = $derived.by(() => {
    const { leadership, nodes, verdict } = view;
    switch (verdict.health) {
      case 'healthy':
      case 'at-risk': {
        const followers = leadership.agreeing.filter((id) => id !== leadership.leader);
        return t.now.steady(leadership.leader ?? '', followers);
      }
      case 'no-leader': {
        const electing = nodes.some(({ liveness, status }) => {
          return liveness === 'live' && (status?.role.endsWith('candidate') ?? false);
        });
        return electing ? t.now.electing : t.now.leaderless;
      }
      case 'quorum-lost':
        return t.now.quorumLost;
      default:
        return t.now.empty;
    }
  });

  const show = (changes: Readonly<Record<string, string>>) =>
    href('cluster', null, { ...router.params, ...changes });
</script>

<section class="card" aria-labelledby="commentary-title">
  <h2 id="commentary-title">{t.title}</h2>
  <p class="now" data-field="now">{now}</p>
  <ScrollingList aria-labelledby="commentary-title">
    {#each remarks as { key, t: at, said, evidence, content } (key)}
      <li data-remark={content.kind}>
        <a class="time" href={show({ t: String(at) })} title={t.goTo(clock(at))}>{clock(at)}</a>
        <p>
          {said}
          {#if evidence.message}
            <a href={show({ message: evidence.message })}>{t.message}</a>
          {/if}
          {#if evidence.entry}
            <a href={show({ entry: evidence.entry })}>
              {t.entry(integer(Number(evidence.entry.split(':')[1])))}
            </a>
          {/if}
        </p>
      </li>
    {:else}
      <li class="none">{t.none}</li>
    {/each}
  </ScrollingList>
</section>

<style>
  section {
    display: flex;
    flex-direction: column;
    min-height: 0;
  }

  h2,
  .now {
    padding: 0 var(--space-4);
  }

  h2 {
    padding-top: var(--space-3);
  }

  .now {
    padding-top: var(--space-1);
    padding-bottom: var(--space-3);
    border-bottom: 1px solid var(--line);
    color: var(--ink-soft);
    text-wrap: pretty;
  }

  li {
    padding: var(--space-2) var(--space-4);
    color: var(--ink-soft);
    text-wrap: pretty;
  }

  /* The latest sentence describes what the ring shows now. */
  li:first-child:not(.none) p {
    color: var(--ink);
    font-size: var(--text-l);
    font-weight: 550;
  }

  .time {
    display: inline-block;
    color: var(--ink-faint);
    font-size: var(--text-s);
    text-decoration: none;
  }

  .time:hover {
    text-decoration: underline;
  }

  p a {
    margin-left: var(--space-1);
    color: inherit;
    font-size: var(--text-s);
    font-weight: 400;
    white-space: nowrap;
  }
</style>
