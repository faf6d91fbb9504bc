<script lang="ts">
  import { useI18n } from '../state/context.js';

  /** Copies a text to the clipboard, or says that the browser forbids it. */
  const { text, name, label }: { text: string; name: string; label?: string } = $props();

  const i18n = useI18n();
  const words = $derived(i18n.t.shell.copy);

  let result = $state<'copied' | 'forbidden' | null>(null);

  async function copy(): Promise<void> {
    try {
      await navigator.clipboard.writeText(text);
      result = 'copied';
    } catch {
      result = 'forbidden';
    }
    setTimeout(() => (result = null), 2_000);
  }
</script>

<button type="button" class="button" aria-label={result ? words[result] : name} onclick={copy}>
  {result ? words[result] : (label ?? words.copy)}
</button>
