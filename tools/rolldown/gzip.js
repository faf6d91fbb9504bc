import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { constants, gzipSync } from 'node:zlib';

/** Writes a compressed copy beside each script and style sheet of a page. The supervisor sends it to browsers. */
export const gzip = {
  name: 'gzip',
  writeBundle({ dir }, bundle) {
    const level = constants.Z_BEST_COMPRESSION;
    for (const name of Object.keys(bundle).filter((one) => /\.(js|css)$/.test(one))) {
      const file = join(dir, name);
      writeFileSync(`${file}.gz`, gzipSync(readFileSync(file), { level }));
    }
  },
};
