import type { Action } from '../actions/action.js';

/** The part of a `KeyboardEvent` that shortcuts need. */
export interface KeyPress {
  readonly key: string;
  readonly ctrlKey: boolean;
  readonly metaKey: boolean;
  readonly altKey: boolean;
  readonly shiftKey: boolean;
  readonly repeat: boolean;
  readonly target: EventTarget | null;
}

/** The node in whose panel the key was pressed; null outside of these panels. */
export function nodeOf(target: EventTarget | null): string | null {
  const panel = target instanceof Element ? target.closest('[data-node]') : null;
  return panel?.getAttribute('data-node') ?? null;
}

/** Ctrl+K or ⌘K. Also works in a text field. */
export function opensPalette(press: KeyPress): boolean {
  const { ctrlKey, metaKey, altKey } = press;
  return (ctrlKey || metaKey) && !altKey && keyOf(press) === 'k';
}

/** Whether a key types a character outside of a dialog. */
export function typesOutsideDialog({ key, ctrlKey, metaKey, target }: KeyPress): boolean {
  const isInDialog = target instanceof Element && target.closest('dialog') !== null;
  return key.length === 1 && !ctrlKey && !metaKey && !isInDialog;
}

/** Ignores caps lock: only the shift key makes a letter upper case. */
function keyOf({ key, shiftKey }: KeyPress): string {
  if (key === ' ') return 'Space';
  if (key.length > 1) return key;
  return shiftKey ? key.toUpperCase() : key.toLowerCase();
}

/** Maximum time between two keys of one shortcut, ms. */
const chordMs = 1_500;

/** Recognizes shortcuts of one key, or of two in succession, for example `g c`. */
export class Keyboard {
  #first: { readonly key: string; readonly at: number } | null = null;

  /** The first action with this shortcut; null while the user is in a field or a dialog. */
  press(press: KeyPress, actions: readonly Action[], now: number): Action | null {
    if (press.ctrlKey || press.metaKey || press.altKey || press.repeat) return null;
    if (isTyping(press.target)) return null;
    // The space bar clicks a focused button.
    if (press.key === ' ' && isPressed(press.target)) return null;
    const key = keyOf(press);
    const first = this.#first && now - this.#first.at < chordMs ? this.#first.key : null;
    this.#first = null;
    const keys = first === null ? key : `${first} ${key}`;
    const found = actions.find((action) => action.key === keys) ?? null;
    const begins = first === null && actions.some((one) => one.key?.startsWith(`${key} `));
    if (!found && begins) this.#first = { key, at: now };
    return found;
  }
}

function isPressed(target: EventTarget | null): boolean {
  return target instanceof Element && target.closest('button, summary, [role="button"]') !== null;
}

function isTyping(target: EventTarget | null): boolean {
  return (
    target instanceof Element &&
    target.closest('dialog, input, textarea, select, [contenteditable]') !== null
  );
}
