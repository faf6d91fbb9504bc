import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import ignore from 'ignore';
import { root } from '../lib/workspace.mjs';

export function repositoryFiles(dir = root) {
  const rules = ignore().add(`.git\n${readFileSync(join(dir, '.gitignore'), 'utf8')}`);
  const filesIn = (folder) =>
    readdirSync(join(dir, folder), { withFileTypes: true })
      .map((entry) => `${folder}${entry.name}${entry.isDirectory() ? '/' : ''}`)
      .filter((path) => !rules.ignores(path))
      .flatMap((path) => (path.endsWith('/') ? filesIn(path) : [path]));
  return filesIn('');
}
