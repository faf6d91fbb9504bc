import { english, type Words } from './words.js';

/** The texts of the bar, in the language of the dashboard: it writes that into the `lang` of the document. */
export class Wording {
  #words = $state.raw<Words>(english);

  constructor(private readonly root: HTMLElement) {
    new MutationObserver(() => void this.#read()).observe(root, { attributeFilter: ['lang'] });
    void this.#read();
  }

  get words(): Words {
    return this.#words;
  }

  async #read(): Promise<void> {
    const { lang } = this.root;
    const words = lang === 'de' ? (await import('./words-de.js')).german : english;
    if (this.root.lang === lang) this.#words = words;
  }
}
