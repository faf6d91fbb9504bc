import type { Action } from '../actions/action.js';

/** A first click is forgotten after this time, ms. */
const disarmAfterMs = 6_000;
/** A second click within this time is part of a double click, and ignored, ms. */
export const settleMs = 350;

/** The action that waits for a confirmation, by a second click or in the dialog. At most one. */
export class Confirmation {
  #armed = $state<string | null>(null);
  #asked = $state.raw<Action | null>(null);
  #ofButton: () => Action | null = () => null;
  #settled = $state(false);
  #timers: ReturnType<typeof setTimeout>[] = [];

  isArmed(id: string): boolean {
    return this.#armed === id;
  }

  /** False while a second click may still be part of a double click. */
  get settled(): boolean {
    return this.#settled;
  }

  /** The action in the confirmation dialog; null when it is closed. */
  get asked(): Action | null {
    return this.#asked;
  }

  /** The asked action as its button offers it now; null if there is no such button. */
  get ofButton(): Action | null {
    const action = this.#ofButton();
    return action?.id === this.#asked?.id ? action : null;
  }

  /** @param ofButton the present action of the button that asks. Some actions exist only there. */
  ask(action: Action, ofButton: () => Action | null = () => null): void {
    this.withdraw();
    this.#ofButton = ofButton;
    this.#asked = action;
  }

  arm(id: string): void {
    this.withdraw();
    this.#armed = id;
    this.#timers = [
      setTimeout(() => (this.#settled = true), settleMs),
      setTimeout(() => this.withdraw(), disarmAfterMs),
    ];
  }

  readonly withdraw = (): void => {
    for (const timer of this.#timers) clearTimeout(timer);
    this.#armed = null;
    this.#asked = null;
    this.#settled = false;
  };
}
