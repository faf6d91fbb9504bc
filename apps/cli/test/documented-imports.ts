import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { lastBackupKey } from '@quorate/contract';
import { repositoryFiles } from '@quorate/test-kit';

/** What the Markdown pages import from Quorate: their import statements, and one for each entry that their text names. */
export function documentedImports(root: string): string[] {
  const text = repositoryFiles(root)
    .filter((file) => file.endsWith('.md'))
    .map((page) => readFileSync(join(root, page), 'utf8'))
    .join('\n');
  const statements = text.match(/^import [^;']*'@?quorate[^']*';/gm) ?? [];
  const names = text.match(/(?<=`|require\(')quorate\/[\w/-]+(?=[`'])/g) ?? [];
  const entries = names.filter((name) => name !== lastBackupKey);
  return [...new Set([...statements, ...entries.map((name) => `import * as all from '${name}';`)])];
}
