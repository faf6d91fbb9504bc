export type OverlayName = 'help' | 'join' | 'legend' | 'palette' | 'settings';

/** Which dialog of the frame is open: at most one. */
export class Overlay {
  #open = $state<OverlayName | null>(null);

  get open(): OverlayName | null {
    return this.#open;
  }

  show(name: OverlayName): void {
    this.#open = name;
  }

  readonly close = (): void => {
    this.#open = null;
  };
}
