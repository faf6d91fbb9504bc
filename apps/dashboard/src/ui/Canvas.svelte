<script lang="ts">
  import { onThemeChange, type Palette, readPalette } from './palette.js';
  import type { Pen } from './pen.js';

  interface Props {
    /** Draws the picture. Called again when a value that it reads changes. */
    draw: (pen: Pen) => void;
    /** Also draws every frame while the canvas is visible. */
    moving?: boolean;
    /** The least time between two such frames. */
    frameMs?: number;
  }
  const { draw, moving = false, frameMs = 0 }: Props = $props();

  let canvas = $state<HTMLCanvasElement>();
  let width = $state(0);
  let height = $state(0);
  /** Above 1 where a style enlarges the canvas. */
  let scale = $state(1);
  let palette = $state.raw<Palette | null>(null);
  let seen = $state(false);
  let visibilityState = $state<DocumentVisibilityState>();

  const context = $derived(canvas?.getContext('2d'));
  const pen = $derived(context && palette ? { context, width, height, palette } : null);

  $effect(() => {
    const element = canvas;
    if (!element) return;
    palette = readPalette(element);
    return onThemeChange(() => (palette = readPalette(element)));
  });

  $effect(() => {
    if (!canvas) return;
    const size = new ResizeObserver(([entry]) => {
      width = entry?.contentRect.width ?? 0;
      height = entry?.contentRect.height ?? 0;
      scale = entry && width ? entry.target.getBoundingClientRect().width / width : 1;
    });
    const sight = new IntersectionObserver((entries) => {
      seen = entries.at(-1)?.isIntersecting ?? false;
    });
    size.observe(canvas);
    sight.observe(canvas);
    return () => {
      size.disconnect();
      sight.disconnect();
    };
  });

  function paint(pen: Pen): void {
    const { context } = pen;
    const pixelRatio = (window.devicePixelRatio || 1) * scale;
    const [across, down] = [Math.round(width * pixelRatio), Math.round(height * pixelRatio)];
    if (context.canvas.width !== across) context.canvas.width = across;
    if (context.canvas.height !== down) context.canvas.height = down;
    context.setTransform(pixelRatio, 0, 0, pixelRatio, 0, 0);
    context.clearRect(0, 0, width, height);
    draw(pen);
  }

  $effect(() => {
    if (!pen || visibilityState === 'hidden') return;
    if (!moving) {
      paint(pen);
      return;
    }
    if (!seen) return;
    let paintedAt = -Infinity;
    let turn = requestAnimationFrame(function frame(now) {
      if (now - paintedAt >= frameMs) {
        paintedAt = now;
        paint(pen);
      }
      turn = requestAnimationFrame(frame);
    });
    return () => cancelAnimationFrame(turn);
  });
</script>

<svelte:document bind:visibilityState />
<canvas bind:this={canvas} aria-hidden="true"></canvas>

<style>
  canvas {
    display: block;
    width: 100%;
    height: 100%;
  }
</style>
