{#await import('../lessons/LessonPage.svelte') then { default: LessonPage }}
  <LessonPage />
{/await}
