// `node wine.mjs [PACKAGE_FOLDER]`, on Linux: runs smoke.mjs under Wine, in a temporary prefix.
// WINDOWS_NODE names a node.exe. Without it, micromamba downloads one from conda-forge.
import { spawn, spawnSync } from 'node:child_process';
import { closeSync, existsSync, mkdtempSync, openSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { ended, run } from '../../../tools/lib/child.mjs';
import { root, runTool, say, ToolError } from '../../../tools/lib/workspace.mjs';

const isInstalled = (program) => spawnSync(program, ['--version']).status === 0;
/** Wine shows the root of the file system as drive Z. */
const onDriveZ = (path) => `Z:${resolve(path).replaceAll('/', '\\')}`;

await runTool(async () => {
  const packageFolder = process.argv[2] ?? root;
  if (!existsSync(join(packageFolder, 'built'))) {
    throw new ToolError('The package is not built. Run: npm run prepare');
  }
  if (!isInstalled('wine')) {
    throw new ToolError(
      'This test needs Wine 10 or newer in PATH. On Debian 13: apt-get install wine wine64',
    );
  }
  const folder = mkdtempSync(join(tmpdir(), 'quorate-wine-'));
  try {
    const smoke = onDriveZ(join(import.meta.dirname, 'smoke.mjs'));
    const node = await findNode(folder);
    return await underWine(folder, [node, '--test-reporter=spec', smoke, onDriveZ(packageFolder)]);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
});

async function findNode(folder) {
  const configured = process.env.WINDOWS_NODE;
  if (configured && existsSync(configured)) return resolve(configured);
  const advice =
    'Set WINDOWS_NODE to the path of a node.exe for x64, from https://nodejs.org/dist/.';
  if (configured) throw new ToolError(`${configured} does not exist. ${advice}`);
  if (!isInstalled('micromamba')) {
    throw new ToolError(`This test needs Node.js for Windows. ${advice} Or install micromamba.`);
  }
  const prefix = join(folder, 'node');
  const source = ['--override-channels', '--channel', 'conda-forge', '--platform', 'win-64'];
  const code = await run('micromamba', ['create', '-qy', '-p', prefix, ...source, 'nodejs=26']);
  if (code !== 0) throw new ToolError(`micromamba could not download Node.js. ${advice}`);
  return join(prefix, 'node.exe');
}

async function underWine(folder, args) {
  const env = {
    ...process.env,
    WINEPREFIX: join(folder, 'prefix'),
    WINEDEBUG: '-all',
    // A new prefix would offer to download .NET and a browser engine, and add entries to the user's menus.
    WINEDLLOVERRIDES: 'mscoree,mshtml,winemenubuilder.exe=d',
    // Debian's Wine 10.0 aborts if this is set.
    TMPDIR: undefined,
  };
  // Under Wine, node.exe can write to a file, but not to a pipe of Linux.
  const log = join(folder, 'output.log');
  const output = openSync(log, 'w');
  say('Running the smoke test under Wine. Its output follows at the end.');
  try {
    return (await ended(spawn('wine', args, { env, stdio: ['ignore', output, output] }))).code;
  } finally {
    // These act only on the processes of this prefix: end them, and wait.
    for (const option of ['-k', '-w']) spawnSync('wineserver', [option], { env });
    closeSync(output);
    say(readFileSync(log, 'utf8'));
  }
}
