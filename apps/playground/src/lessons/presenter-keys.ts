const directions: Readonly<Record<string, 'forward' | 'back'>> = {
  ArrowRight: 'forward',
  PageDown: 'forward',
  ArrowLeft: 'back',
  PageUp: 'back',
};

/** A listener for the keys that a presenter's remote control sends. It leaves them to a control that uses them. */
export function presenterKeys(moves: { forward?: () => unknown; back: () => unknown }) {
  return (event: KeyboardEvent): void => {
    const { key, target, altKey, ctrlKey, metaKey, shiftKey, defaultPrevented } = event;
    const move = directions[key] && moves[directions[key]];
    if (!move || defaultPrevented || altKey || ctrlKey || metaKey || shiftKey) return;
    if (target instanceof Element && target.closest('input, select, dialog, [role=dialog]')) return;
    event.preventDefault();
    move();
  };
}
