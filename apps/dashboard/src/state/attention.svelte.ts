/** Times without input or events after which the page draws fewer frames, and then rests, ms. */
const calmAfterMs = 10_000;
const restAfterMs = 60_000;

const inputs = ['pointermove', 'pointerdown', 'keydown', 'wheel', 'focusin', 'visibilitychange'];

/** How much processor time the page is worth: a tab can stay open for days while only heartbeats flow. */
export class Attention {
  level = $state<'full' | 'calm' | 'resting'>('full');
  #wokenAt = performance.now();

  readonly wake = (): void => {
    this.#wokenAt = performance.now();
    this.update();
  };

  update(): void {
    const quietMs = performance.now() - this.#wokenAt;
    if (document.visibilityState === 'hidden' || quietMs >= restAfterMs) this.level = 'resting';
    else this.level = quietMs < calmAfterMs ? 'full' : 'calm';
  }

  wakeOnInput(signal: AbortSignal): void {
    const options = { signal, capture: true, passive: true };
    for (const type of inputs) document.addEventListener(type, this.wake, options);
  }
}
