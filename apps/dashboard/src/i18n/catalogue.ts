import type { en } from './en.js';
import type { enPages } from './en-pages.js';

/** All words of the page, by area. Another language is another value of this type. */
export type Catalogue = typeof en & typeof enPages;
