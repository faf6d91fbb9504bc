<script lang="ts">
  import { sizeText } from '@quorate/contract';
  import { useRouter } from '../../../state/context.js';
  import { visible } from '../../../text/visible.js';
  import { linkTo } from '../logic/link-to.js';

  type Part = { usedBytes: number } & ({ key: string } | { prefix: string } | { label: string });

  /** The parts of a total, each with a bar. Empty parts are left out. */
  const { title, total, parts }: { title: string; total: number; parts: readonly Part[] } =
    $props();

  const router = useRouter();
  const shown = $derived(parts.filter(({ usedBytes }) => usedBytes > 0));
</script>

<table hidden={shown.length === 0}>
  <caption class="eyebrow">
    {title}
  </caption>
  <tbody>
    {#each shown as { usedBytes, ...part }, at (at)}
      <tr>
        <th scope="row">
          {#if 'label' in part}
            {part.label}
          {:else}
            {const target = $derived('key' in part ? { key: part.key } : { prefix: part.prefix })}
            <a class="mono" href={linkTo(target, router.params)}>
              {visible(target.key ?? target.prefix)}
            </a>
          {/if}
        </th>
        <td>{sizeText(usedBytes)}</td>
        <td class="share" style:--share="{Math.max(1, (100 * usedBytes) / total)}%"></td>
      </tr>
    {/each}
  </tbody>
</table>

<style>
  caption,
  th {
    font-weight: 400;
    text-align: left;
  }

  td {
    height: 1.5rem;
    padding: 0 var(--space-2);
    text-align: right;
    white-space: nowrap;
  }

  .share {
    width: 30%;
    background: linear-gradient(to right, var(--ink-faint) var(--share), var(--line) 0) center /
      100% 0.5rem no-repeat;
  }
</style>
