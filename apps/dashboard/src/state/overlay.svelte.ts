/** What can lie over the page. */
export type OverlayName = 'help' | 'palette' | 'settings';

/** Which dialog of the frame is open: at most one. */
export class Overlay {
  #open = $state<OverlayName | null>(null);

  get open(): OverlayName | null {
    return this.#open;
  }

  show(over: OverlayName): void {
    this.#open = over;
  }

  readonly close = (): void => {
    this.#open = null;
  };
}
