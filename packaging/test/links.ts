import { readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import Slugger from 'github-slugger';
import { marked, type Token } from 'marked';

/** `npm test` does not generate it, so the links into it are checked in the installed package. */
const apiReference = 'docs/api/';

/**
 * The relative links and images of all Markdown pages that lead to none of the files, or to no heading.
 * @param files relative to the folder
 */
export function brokenLinks(folder: string, files: readonly string[]): string[] {
  const pages = new Map(
    files.filter((file) => file.endsWith('.md')).map((file) => [file, read(join(folder, file))]),
  );
  const hasApiReference = files.some((file) => file.startsWith(apiReference));

  function leadsSomewhere(page: string, link: string): boolean {
    const [path = '', anchor] = link.split('#').map(decodeURIComponent);
    const target = path === '' ? page : posix.join(posix.dirname(page), path).replace(/\/$/, '');
    const anchors = pages.get(target)?.anchors;
    if (anchors && anchor !== undefined) return anchors.includes(anchor);
    if (target.startsWith(apiReference) && !hasApiReference) return true;
    if (!files.some((file) => file === target || file.startsWith(`${target}/`))) return false;
    if (anchor === undefined || !target.endsWith('.html')) return true;
    return readFileSync(join(folder, target), 'utf8').includes(` id="${anchor}"`);
  }

  return [...pages].flatMap(([page, { links }]) =>
    links.filter((link) => !leadsSomewhere(page, link)).map((link) => `${page}: ${link}`),
  );
}

function read(page: string): { links: string[]; anchors: string[] } {
  const links: string[] = [];
  const anchors: string[] = [];
  const slugger = new Slugger();
  void marked.walkTokens(marked.lexer(readFileSync(page, 'utf8')), (token) => {
    if (token.type === 'link' || token.type === 'image') links.push(token.href as string);
    if (token.type === 'html') links.push(...(token.raw.match(/(?<=(href|src)=")[^"]+/g) ?? []));
    if (token.type === 'heading') anchors.push(slugger.slug(textOf(token)));
  });
  return { links: links.filter((link) => !URL.canParse(link)), anchors };
}

function textOf(token: Token): string {
  if ('tokens' in token) return token.tokens.map(textOf).join('');
  return 'text' in token ? (token.text as string) : '';
}
