// Interactive zsh, the default shell on macOS, passes `# comment` to a command as arguments, and fails on a glob without a match.
import { readFileSync } from 'node:fs';
import { repositoryFiles } from '@quorate/test-kit';
import { marked } from 'marked';
import { expect, it } from 'vitest';
import { pathOf } from '../entries.js';

const files = repositoryFiles();
const textOf = (file: string) => readFileSync(pathOf(file), 'utf8');

/** These write or explain the `#` of scripts, settings, Markdown or Prometheus metrics, which nobody pastes into a shell. */
const exemptSources = new Set([
  'apps/cli/src/completion.ts',
  'apps/cli/src/init/settings.ts',
  'apps/cli/src/init/tokens-file.ts',
  'libs/settings/src/hosts/config-file.ts',
  'apps/node/src/metrics/exposition.ts',
  'libs/addons/job-admin/src/metrics.ts',
  'tools/rolldown/notices.js',
]);

/** The lines of a page's shell blocks, without quoted text. A block without a language counts as one. */
function shellLinesOf(page: string): string[] {
  const lines: string[] = [];
  void marked.walkTokens(marked.lexer(textOf(page)), (token) => {
    if (token.type !== 'code' || !/^(|sh|bash|zsh|shell|console)$/.test(String(token.lang ?? ''))) {
      return;
    }
    lines.push(
      ...String(token.text)
        .replaceAll(/'[^']*'|"[^"]*"/g, "''")
        .split('\n'),
    );
  });
  return lines.map((line) => `${page}: ${line}`);
}

const shellLines = files.filter((file) => file.endsWith('.md')).flatMap(shellLinesOf);

it('no shell block in the docs has a comment', () => {
  expect(shellLines.join()).toContain('README.md: npm start');
  expect(shellLines.filter((line) => /[\s;]#/.test(line))).toEqual([]);
});

it('no shell block in the docs has an unquoted query string', () => {
  expect(shellLines.filter((line) => /\?\w+=/.test(line))).toEqual([]);
});

it('no program or web page prints a shell comment', () => {
  const sources = files.filter(
    (file) =>
      /\.(ts|m?js|svelte|html)$/.test(file) &&
      !/\.(test|spec)\.|\/test\//.test(file) &&
      !exemptSources.has(file),
  );
  expect(sources).toContain('apps/supervisor/src/main.ts');
  const comments = sources.flatMap((file) =>
    textOf(file)
      .split('\n')
      .filter((line) => /(^|[\s'"`>]|\\n)# /.test(line) && !/^\s*(\/\/|\/?\*)/.test(line))
      .map((line) => `${file}: ${line}`),
  );
  expect(comments).toEqual([]);
});
