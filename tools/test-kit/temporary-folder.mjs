import { mkdtempSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

export function temporaryFolder(atEnd) {
  // `npm test` finds forgotten folders by this prefix.
  const folder = mkdtempSync(join(tmpdir(), 'quorate-'));
  atEnd(() => rm(folder, { recursive: true, force: true }));
  return folder;
}
