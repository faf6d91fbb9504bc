// `npm run volumes [-- VERSION COMMIT]`: a release writes its missing files with its own code. By default, that is the previous release.
import assert from 'node:assert/strict';
import { cpSync, existsSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { previousRelease, releasedCheckout, root } from '@quorate/test-kit';
import { fillAddons } from './addons.mjs';
import { fillVolume, startApplication } from './application.mjs';
import { isSince, pack, pathOf, unpack } from './archives.mjs';

const [version = previousRelease.version, commit = previousRelease.commit] = process.argv.slice(2);
const scratch = mkdtempSync(join(tmpdir(), 'quorate-volumes-'));
const newFolder = () => mkdtempSync(join(scratch, 'folder-'));

/** A copy of the release beside our node_modules, in which an add-on finds its library. */
async function installRelease() {
  const [checkout, folder] = [await releasedCheckout(commit), newFolder()];
  for (const name of ['package.json', 'built']) {
    cpSync(join(checkout, name), join(folder, name), { recursive: true });
  }
  symlinkSync(join(root, 'node_modules'), join(folder, 'node_modules'));
  return folder;
}

async function recordVolume(name, fill, release) {
  if (existsSync(pathOf(`${name}.tar.gz`))) return;
  const volumeDir = newFolder();
  await fill(release, volumeDir, version);
  pack(name, volumeDir);
}

async function recordBackup(release) {
  const file = pathOf(`${version}.snapshot`);
  if (existsSync(file)) return;
  const { app, url } = await startApplication(release, unpack(version, newFolder()));
  const response = await fetch(`${url}/backup`);
  assert.ok(response.ok);
  writeFileSync(file, new Uint8Array(await response.arrayBuffer()));
  await app.close();
}

try {
  const release = await installRelease();
  await recordVolume(version, fillVolume, release);
  await recordBackup(release);
  if (isSince('0.3', version)) await recordVolume(`addons/${version}`, fillAddons, release);
  process.stdout.write(`The files of ${version} are in ${pathOf('')}.\n`);
} finally {
  rmSync(scratch, { recursive: true });
}
