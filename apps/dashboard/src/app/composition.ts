/** Safari ends a composition before it reports the Enter, which then differs from others only by this code. */
const inputMethodKeyCode = 229;

/** Hides the Enter that confirms an input method's composition from all key handlers, so that none acts on unfinished text. */
export function ignoreComposingEnter(): void {
  window.addEventListener('keydown', onkeydown, true);
}

function onkeydown(event: KeyboardEvent): void {
  // eslint-disable-next-line typescript/no-deprecated
  const isComposing = event.isComposing || event.keyCode === inputMethodKeyCode;
  if (event.key === 'Enter' && isComposing) event.stopImmediatePropagation();
}
