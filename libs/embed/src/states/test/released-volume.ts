import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { temporaryFolder } from '@quorate/test-kit';
import { onTestFinished } from 'vitest';

/**
 * A new copy of a volume that `replicate` of the last release without named states wrote, as n1 at 127.0.0.1:28001. Its
 * `Stock` has two migrations. The snapshot holds `withKey('before').add(5)`, `put('apple', 3)` and `once('job')`. The log
 * after it holds `withKey('after').add(2)`.
 */
export function releasedVolume(): string {
  const dir = temporaryFolder(onTestFinished);
  const packed = readFileSync(new URL('released-volume.json.gz', import.meta.url));
  const files = JSON.parse(gunzipSync(packed).toString()) as Record<string, string>;
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(dirname(join(dir, name)), { recursive: true });
    writeFileSync(join(dir, name), content, 'base64');
  }
  return dir;
}
