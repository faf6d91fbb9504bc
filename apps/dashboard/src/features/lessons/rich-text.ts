import type { Catalogue } from '../../i18n/catalogue.js';
import { type Page, pages } from '../../state/route.js';
import { labels } from './labels.js';
import type { Cast } from './scene.js';

/** A part of a text. */
export interface Piece {
  readonly text: string;
  readonly kind: 'plain' | 'label' | 'term' | 'link';
  /** The page to which a link leads; otherwise null. */
  readonly page: Page | null;
}

/** A text of a lesson, with the names of the nodes and the labels of the page; see `Lesson`. */
export function piecesOf(text: string, cast: Cast | null, t: Catalogue): Piece[] {
  const named = (words: string) =>
    words.replace(
      /\{(\w+)\}/g,
      (_braces, part: string) => (cast as Readonly<Record<string, string>> | null)?.[part] ?? '…',
    );
  return [...text.matchAll(/\*\*(.+?)\*\*|\*(.+?)\*|\[(.+?)\]\((\w+)\)|[^*[]+|./g)].map(
    ([plain, label, term, link, target]) => {
      const page = pages.find((one) => one === target) ?? null;
      if (label !== undefined) return { text: shown(label, named, t), kind: 'label', page };
      if (term !== undefined) return { text: named(term), kind: 'term', page };
      if (link !== undefined) return { text: named(link), kind: 'link', page };
      return { text: named(plain), kind: 'plain', page };
    },
  );
}

/** A label as the page shows it. */
function shown(label: string, named: (words: string) => string, t: Catalogue): string {
  const [, name = label, node = ''] = /^(.+?)(?: (\{\w+\}))?$/.exec(label) ?? [];
  return labels[name]?.(t, named(node)) ?? named(label);
}
