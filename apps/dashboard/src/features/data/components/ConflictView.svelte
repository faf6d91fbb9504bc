<script lang="ts">
  import type { Conflict } from '../state/key-edit.svelte.js';
  import { useI18n } from '../../../state/context.js';

  interface Props {
    readonly conflict: Conflict;
    readonly isBusy: boolean;
    readonly overwrite: () => void;
    readonly takeTheirs: () => void;
    readonly editAgain: () => void;
  }
  /** Another client has written the key meanwhile: shows both values and the possible actions. */
  const { conflict, isBusy, overwrite, takeTheirs, editAgain }: Props = $props();

  const i18n = useI18n();
  const t = $derived(i18n.t.data);
  const signs = { same: ' ', theirs: '−', yours: '+' };
</script>

<div class="conflict" data-testid="conflict">
  <p class="reason" role="alert">
    <b>{i18n.t.write.conflict}</b>
    {conflict.theirs === null ? t.conflictGone : t.conflictTheirs(conflict.theirs.index)}
  </p>
  {#if conflict.lines === null}
    <p>{t.noDiff}</p>
  {:else}
    <!-- Only an element that takes the focus can be scrolled by keyboard. -->
    <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
    <div class="diff" tabindex="0" role="region" aria-label={t.diff}>
      <table>
        <tbody>
          {#each conflict.lines as line, at (at)}
            {#if line.kind === 'folded'}
              <tr class="folded"><td colspan="4">⋯ {t.folded(line.lines)}</td></tr>
            {:else}
              <tr class={line.kind}>
                <td class="number">{line.theirs ?? ''}</td>
                <td class="number">{line.yours ?? ''}</td>
                <td class="sign">
                  <span aria-hidden="true">{signs[line.kind]}</span>
                  {#if line.kind !== 'same'}
                    <span class="hidden-text">
                      {line.kind === 'theirs' ? t.lineTheirs : t.lineYours}
                    </span>
                  {/if}
                </td>
                <td class="text">{line.text}</td>
              </tr>
            {/if}
          {/each}
        </tbody>
      </table>
    </div>
    <p class="legend">
      <span class="theirs">− {t.lineTheirs}</span> <span class="yours">+ {t.lineYours}</span>
    </p>
  {/if}
  <div class="buttons">
    <button type="button" class="button danger" disabled={isBusy} onclick={overwrite}>
      {t.overwrite}
    </button>
    <button type="button" class="button" onclick={takeTheirs}>{t.takeTheirs}</button>
    <button type="button" class="button" onclick={editAgain}>{t.editAgain}</button>
  </div>
</div>

<style>
  .conflict {
    display: grid;
    gap: var(--space-3);
    min-width: 0;
  }

  .reason {
    padding: var(--space-2) var(--space-3);
    border-left: 3px solid var(--warn);
    background: var(--warn-wash);
  }

  .diff {
    max-height: 24rem;
    overflow: auto;
    border: 1px solid var(--line);
    border-radius: var(--radius-s);
  }

  table {
    font-family: var(--mono);
    font-size: var(--text-s);
    line-height: 1.5;
  }

  td {
    padding: 0 var(--space-2);
    vertical-align: top;
  }

  .number {
    color: var(--ink-faint);
    text-align: right;
    user-select: none;
  }

  .sign {
    font-weight: 700;
  }

  .text {
    width: 100%;
    white-space: pre;
  }

  .theirs {
    background: var(--crit-wash);
  }

  .yours {
    background: var(--ok-wash);
  }

  .folded {
    background: var(--inset);
    color: var(--ink-faint);
  }

  .legend span {
    padding: 0 var(--space-2);
    border-radius: 3px;
    font-size: var(--text-s);
  }
</style>
