import type { Catalogue } from '../i18n/catalogue.js';
import { en } from '../i18n/en.js';
import type { Language } from '../i18n/languages.js';

/** Complete after `loadPageWords`. Nothing that needs the other words is shown before. */
let english = en as Catalogue;

/** The words of the page, in the chosen language. */
export class I18n {
  /** The language that was requested last. */
  #wanted: Language = 'en';
  #language = $state<Language>('en');
  #t = $state.raw(english);

  /** The language of the words that are on the page. */
  get language(): Language {
    return this.#language;
  }

  get t(): Catalogue {
    return this.#t;
  }

  /** Loads another language when it is first chosen; until then, the words stay as they are. */
  async use(language: Language): Promise<void> {
    this.#wanted = language;
    const words = language === 'en' ? english : (await import('../i18n/de.js')).de;
    if (this.#wanted !== language) return;
    this.#t = words;
    this.#language = language;
  }

  /** Wait for this before you show another page than Cluster, or the inspector. */
  async loadPageWords(): Promise<void> {
    const { enPages } = await import('../i18n/en-pages.js');
    english = { ...en, ...enPages };
    if (this.#language === 'en') this.#t = english;
  }
}
