export type OverlayName = 'help' | 'join' | 'legend' | 'palette' | 'repair' | 'settings';

/** Which dialog of the frame is open: at most one. */
export class Overlay {
  #open = $state<OverlayName | null>(null);
  /** Text that was typed after `show`, while the dialog was still loading. */
  typedAhead = '';

  get open(): OverlayName | null {
    return this.#open;
  }

  show(name: OverlayName): void {
    this.#open = name;
    this.typedAhead = '';
  }

  readonly close = (): void => {
    this.#open = null;
  };
}
