import { readFileSync } from 'node:fs';
import type { Plugin } from 'vite';
import { rules, sourcePage } from './src/lab/exercises/catalogue.js';

const folder = 'libs/raft/src/core';

const escape = (text: string) => text.replaceAll('&', '&amp;').replaceAll('<', '&lt;');

/**
 * A file of the library as a page, on which `#rule` is one function or method with its comment.
 * @throws if the file has no such function
 */
export function sourceAsPage({ file, name }: { file: string; name: string }): string {
  const path = `${folder}/${file}`;
  const text = escape(readFileSync(new URL(`../../${path}`, import.meta.url), 'utf8'));
  const comment = String.raw`(?: */\*\*(?:(?!\*/)[^])*\*/\n)?`;
  const rule = new RegExp(
    String.raw`^${comment}( *)(?:export )?(?:function )?${name}\((?:.*\{)?$[^]*?^\1\}$`,
    'm',
  );
  if (!rule.test(text)) throw new Error(`The lab links to ${name}, but ${path} does not have it.`);
  return `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<title>${name} · ${path}</title>
<style>
  pre { line-height: 1.5; white-space: pre-wrap; }
  mark { display: block; scroll-margin: 20vh; background: light-dark(#fdf3dc, #2a210d); color: inherit; }
</style>
<main><h1>${file}</h1><p>${path}</p><pre>${text.replace(rule, '<mark id="rule">$&</mark>')}</pre></main>
</html>
`;
}

/** Puts the files to which the lab links into the build, so that the links need no other server. */
export const raftSource: Plugin = {
  name: 'raft-source',
  generateBundle() {
    for (const rule of rules) {
      const source = sourceAsPage(rule.source);
      this.emitFile({ type: 'asset', fileName: sourcePage(rule), source });
    }
  },
};
