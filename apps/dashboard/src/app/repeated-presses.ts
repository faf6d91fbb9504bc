/** Enter in a field submits its form. A checkbox and a number field count each click. */
const controls = 'button, a, [role="option"], input:not([type="checkbox"], [type="number"])';

/** The label of the control that the current series of clicks or key repeats began on; null if it began elsewhere. */
let firstLabel: string | null = null;

/**
 * A double click or a held Enter key acts once, because an action can put its opposite in its own place.
 * A button with `data-repeats` counts each press, for as long as its label stays the same.
 *
 * The listeners are never removed, because a click in the playground can replace the whole page.
 */
export function ignoreRepeatedPresses(): void {
  window.addEventListener('click', onclick, true);
  window.addEventListener('keydown', onkeydown, true);
}

function onclick(event: MouseEvent): void {
  // Keys and scripts click without a count. An armed button has run nothing yet, and has its own rule.
  if (event.detail > 0 && !closest(event, '.armed')) filter(event, event.detail > 1);
}

function onkeydown(event: KeyboardEvent): void {
  if (event.key === 'Enter') filter(event, event.repeat);
}

function filter(event: Event, isRepeat: boolean): void {
  if (!isRepeat) {
    firstLabel = closest(event, controls)?.textContent ?? null;
  } else if (firstLabel !== null && closest(event, '[data-repeats]')?.textContent !== firstLabel) {
    event.preventDefault();
    event.stopPropagation();
  }
}

const closest = ({ target }: Event, selector: string) =>
  target instanceof Element ? target.closest(selector) : null;
