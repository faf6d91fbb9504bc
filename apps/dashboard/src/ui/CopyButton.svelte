<script lang="ts">
  /** Copies a text to the clipboard, or says that the browser forbids it. */
  const { text, name, label }: { text: string; name: string; label?: string } = $props();

  let result = $state<'Copied' | 'Not allowed' | null>(null);

  async function copy(): Promise<void> {
    try {
      await navigator.clipboard.writeText(text);
      result = 'Copied';
    } catch {
      result = copyByCommand() ? 'Copied' : 'Not allowed';
    }
    setTimeout(() => (result = null), 2_000);
  }

  /** Deprecated, but the only way to the clipboard for a page under a host name over plain HTTP. */
  function copyByCommand(): boolean {
    const fill = (event: ClipboardEvent) => {
      event.clipboardData?.setData('text/plain', text);
      event.preventDefault();
    };
    document.addEventListener('copy', fill);
    const isCopied = document.execCommand('copy');
    document.removeEventListener('copy', fill);
    return isCopied;
  }
</script>

<button type="button" class="button" aria-label={result ?? name} onclick={copy}>
  {result ?? label ?? 'Copy'}
</button>
