<script lang="ts">
  /** Copies a text to the clipboard, or says that the browser forbids it. */
  const { text, name, label }: { text: string; name: string; label?: string } = $props();

  let result = $state<'Copied' | 'Not allowed' | null>(null);

  async function copy(): Promise<void> {
    try {
      await navigator.clipboard.writeText(text);
      result = 'Copied';
    } catch {
      result = 'Not allowed';
    }
    setTimeout(() => (result = null), 2_000);
  }
</script>

<button type="button" class="button" aria-label={result ?? name} onclick={copy}>
  {result ?? label ?? 'Copy'}
</button>
