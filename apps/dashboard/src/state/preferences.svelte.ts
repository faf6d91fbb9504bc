/** The settings, and the label of each choice. */
export const settings = {
  theme: {
    title: 'Colours',
    choices: { system: 'As the system', light: 'Light', dark: 'Dark', contrast: 'High contrast' },
  },
  motion: { title: 'Motion', choices: { system: 'As the system', reduced: 'Reduced' } },
  density: { title: 'Density', choices: { comfortable: 'Comfortable', compact: 'Compact' } },
  suggestions: { title: 'Suggestions', choices: { on: 'On', off: 'Off' } },
  /** They can be turned off for WCAG 2.1.4. */
  shortcuts: { title: 'Single-key shortcuts', choices: { on: 'On', off: 'Off' } },
};

type Setting = keyof typeof settings;
export type Choices = { readonly [Name in Setting]: keyof (typeof settings)[Name]['choices'] };
export const settingNames = Object.keys(settings) as Setting[];

/** The choices of a setting, each with its label. */
export const choicesOf = <Name extends Setting>(name: Name) =>
  Object.entries(settings[name].choices) as [Choices[Name], string][];

/** Storage for settings; null in a browser that forbids it. */
export type SettingsStorage = Pick<Storage, 'getItem' | 'setItem'>;

/** The user's settings, stored in this browser. */
export class Preferences {
  #chosen = $state.raw<Choices>({
    theme: 'system',
    motion: 'system',
    density: 'comfortable',
    suggestions: 'on',
    shortcuts: 'on',
  });

  constructor(private readonly storage: SettingsStorage | null) {
    for (const name of settingNames) {
      const kept = storage?.getItem(`quorate.${name}`) ?? '';
      if (Object.hasOwn(settings[name].choices, kept)) {
        this.#chosen = { ...this.#chosen, [name]: kept };
      }
    }
  }

  get chosen(): Choices {
    return this.#chosen;
  }

  choose<Name extends keyof Choices>(name: Name, choice: Choices[Name]): void {
    this.#chosen = { ...this.#chosen, [name]: choice };
    this.storage?.setItem(`quorate.${name}`, String(choice));
  }
}
