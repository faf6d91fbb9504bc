import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

/** An absolute path, which begins with a drive letter on Windows. */
const packageFolder = /^(?:\w:)?\/.*node_modules\/(?:@[^/]+\/)?[^/]+/;

/** Writes the licences of all packages in a bundle to a file beside it. */
export const notices = {
  name: 'notices',
  generateBundle(_options, bundle) {
    const modules = Object.values(bundle).flatMap((file) => file.moduleIds ?? []);
    const folders = new Set(
      modules.flatMap((id) => packageFolder.exec(id.replaceAll('\\', '/')) ?? []),
    );
    const sections = new Set([...folders].map(noticeOf).sort());
    const source = ['# Licences of the bundled packages', ...sections].join('\n\n');
    this.emitFile({ type: 'asset', fileName: 'NOTICES.md', source: `${source}\n` });
  },
};

function noticeOf(folder) {
  const textOf = (file) => readFileSync(join(folder, file), 'utf8').trim();
  const { name, version, license, author } = JSON.parse(textOf('package.json'));
  const texts = readdirSync(folder, { withFileTypes: true })
    .filter((file) => file.isFile() && /licen[cs]e|notice|copying/i.test(file.name))
    .map((file) => textOf(file.name));
  if (texts.length === 0) {
    if (license === undefined) throw new Error(`${name} names no licence. Do not bundle it.`);
    texts.push(
      `The package has no licence file. Author: ${author?.name ?? author ?? 'not named'}.`,
    );
  }
  return [`## ${name} - ${version} (${license ?? 'see below'})`, ...new Set(texts)].join('\n\n');
}
