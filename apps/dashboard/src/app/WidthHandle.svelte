<script lang="ts">
  import { usePreferences } from '../state/context.js';
  import { inspectorWidths } from '../state/preferences.svelte.js';

  /** The edge that resizes the inspector: drag it, or use the arrow keys. */
  const preferences = usePreferences();
  const step = 32;

  function onpointerdown(event: PointerEvent): void {
    const handle = event.currentTarget as HTMLElement;
    handle.setPointerCapture(event.pointerId);
    handle.onpointermove = ({ clientX }) => {
      preferences.inspectorWidth = document.documentElement.clientWidth - clientX;
    };
    handle.onlostpointercapture = () => (handle.onpointermove = null);
  }

  function onkeydown(event: KeyboardEvent): void {
    const change = { ArrowLeft: step, ArrowRight: -step }[event.key];
    if (change === undefined) return;
    event.preventDefault();
    preferences.inspectorWidth += change;
  }
</script>

<!-- A separator that takes the focus is a control (ARIA 1.2). -->
<!-- svelte-ignore a11y_no_noninteractive_tabindex, a11y_no_noninteractive_element_interactions -->
<div
  role="separator"
  tabindex="0"
  aria-orientation="vertical"
  aria-label="Width of this column"
  aria-valuenow={preferences.inspectorWidth}
  aria-valuemin={inspectorWidths.least}
  aria-valuemax={inspectorWidths.most}
  {onpointerdown}
  {onkeydown}
></div>

<style>
  div {
    position: absolute;
    top: 0;
    bottom: 0;
    left: -12px;
    width: 24px;
    cursor: col-resize;
    touch-action: none;
  }

  div:hover::after,
  div:focus-visible::after {
    content: '';
    position: absolute;
    inset: 0 11px;
    background: var(--ink-soft);
  }

  @media (max-width: 44rem) {
    div {
      display: none;
    }
  }
</style>
