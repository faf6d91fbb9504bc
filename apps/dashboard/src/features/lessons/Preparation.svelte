<script lang="ts">
  import { useCluster, useI18n } from '../../state/context.js';
  import type { Lesson } from './lesson.js';
  import RichText from './RichText.svelte';
  import { learnersOf } from './scene.js';

  /** What is missing before a lesson can begin. */
  const { lesson }: { lesson: Lesson } = $props();

  const cluster = useCluster();
  const i18n = useI18n();
  const words = $derived(i18n.t.lessons.preparation);
  const { voters, learners = 0 } = $derived(lesson.start);
  const present = $derived(cluster.present);
  const missing = $derived.by(() => {
    const now = present.configuration.voters.length;
    if (now < voters) return words.fewer(now);
    if (now > voters) return words.more(now);
    if (learnersOf(present).length === learners) return words.repair;
    return learners === 0 ? words.noLearners : words.learners(learners);
  });
</script>

<p role="status">
  {words.begins(voters)}
  <RichText text={missing} cast={null} />
</p>
