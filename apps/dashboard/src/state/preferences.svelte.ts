const themes = ['system', 'light', 'dark', 'contrast'] as const;
const motions = ['system', 'reduced'] as const;
const densities = ['comfortable', 'compact'] as const;

export interface Choices {
  readonly theme: (typeof themes)[number];
  /** `system` follows the system's setting for reduced motion. */
  readonly motion: (typeof motions)[number];
  readonly density: (typeof densities)[number];
  /** Single-key shortcuts can be turned off (WCAG 2.1.4). */
  readonly shortcuts: 'on' | 'off';
}

/** The values of each setting. The first one is the default. */
export const choices: { readonly [Name in keyof Choices]: readonly Choices[Name][] } = {
  theme: themes,
  motion: motions,
  density: densities,
  shortcuts: ['on', 'off'],
};

/** Storage for settings; null in a browser that forbids it. */
export type SettingsStorage = Pick<Storage, 'getItem' | 'setItem'>;

/** Width of the inspector, px. */
export const inspectorWidths = { least: 280, usual: 384, most: 720 } as const;

/** The user's settings, stored in this browser. */
export class Preferences {
  #chosen = $state.raw<Choices>({
    theme: 'system',
    motion: 'system',
    density: 'comfortable',
    shortcuts: 'on',
  });
  #inspectorWidth = $state<number>(inspectorWidths.usual);

  constructor(private readonly storage: SettingsStorage | null) {
    for (const name of Object.keys(choices) as (keyof Choices)[]) {
      const kept = choices[name].find((choice) => choice === storage?.getItem(`quorate.${name}`));
      if (kept !== undefined) this.#chosen = { ...this.#chosen, [name]: kept };
    }
    const width = Number(storage?.getItem('quorate.inspector') ?? NaN);
    if (Number.isFinite(width)) this.#inspectorWidth = bounded(width);
  }

  get chosen(): Choices {
    return this.#chosen;
  }

  choose<Name extends keyof Choices>(name: Name, choice: Choices[Name]): void {
    this.#chosen = { ...this.#chosen, [name]: choice };
    this.storage?.setItem(`quorate.${name}`, choice);
  }

  get inspectorWidth(): number {
    return this.#inspectorWidth;
  }

  set inspectorWidth(width: number) {
    this.#inspectorWidth = bounded(width);
    this.storage?.setItem('quorate.inspector', String(this.#inspectorWidth));
  }
}

function bounded(width: number): number {
  return Math.min(inspectorWidths.most, Math.max(inspectorWidths.least, Math.round(width)));
}

/** Reading `localStorage` throws in browsers that forbid storage. */
export function browserStorage(): SettingsStorage | null {
  try {
    return window.localStorage;
  } catch {
    return null;
  }
}
