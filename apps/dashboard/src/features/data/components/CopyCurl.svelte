<script lang="ts">
  import { useAccess } from '../../../state/context.js';
  import CopyButton from '../../../ui/CopyButton.svelte';
  import { curlOf, type KvRequest } from '../logic/kv-request.js';

  /** Copies a request as a curl command that these nodes accept. */
  const { request, label }: { request: KvRequest; label: string } = $props();

  const access = useAccess();
  const needsToken = $derived(access.role !== null || access.isRefused);
</script>

<CopyButton text={curlOf(request, { needsToken })} name="Copy as curl" {label} />
