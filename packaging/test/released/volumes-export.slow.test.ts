import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { root, temporaryFolder } from '@quorate/test-kit';
import { expect, it, onTestFinished } from 'vitest';
import { places, ttlMs } from './volumes/application.mjs';
import { recorded, releasesSince, unpack } from './volumes/archives.mjs';

interface Line {
  key: string;
  value: string;
  encoding: string;
  ttlMs?: number;
}

function exportFrom(name: string): Line[] {
  const args = [
    join(root, 'apps/cli/bin/quorate.js'),
    'export',
    '--from',
    recorded(`${name}.snapshot`),
  ];
  const lines = execFileSync(process.execPath, args, { encoding: 'utf8' }).match(/.+/g) ?? [];
  return lines.map((line) => JSON.parse(line) as Line);
}

it.each(releasesSince('0.2'))(
  '`export --from` prints the keys and TTLs of a backup of %s',
  (version) => {
    const lines = exportFrom(version);
    const timeLeft = expect.toSatisfy((ms: number) => ms > ttlMs - 60_000 && ms <= ttlMs) as number;
    const encoding = 'utf8';
    for (const place of places) {
      expect(lines.filter(({ key }) => key.startsWith(`${place}/`))).toEqual([
        { key: `${place}/count`, value: '1', encoding },
        { key: `${place}/leased`, value: 'é', encoding, ttlMs: timeLeft },
        { key: `${place}/ttl`, value: 'tea', encoding, ttlMs: timeLeft },
        {
          key: `${place}/version`,
          value: expect.stringContaining(`${version}.`) as string,
          encoding,
        },
      ]);
    }
  },
);

it.each(['0.1a', '0.1b', '0.1c', '0.2', '0.3'])(
  '`export --from` prints the keys that a standalone node of %s has listed',
  (version) => {
    const folder = unpack(`node/${version}`, temporaryFolder(onTestFinished));
    const seen = JSON.parse(readFileSync(join(folder, 'seen.json'), 'utf8')) as {
      keys: (Line & { expires: boolean })[];
    };
    const lines = exportFrom(`node/${version}`);
    expect(
      lines.map(({ ttlMs: left, ...line }) => ({ ...line, expires: left !== undefined })),
    ).toEqual(
      seen.keys.map(({ key, value, encoding, expires }) => ({ key, value, encoding, expires })),
    );
  },
);
