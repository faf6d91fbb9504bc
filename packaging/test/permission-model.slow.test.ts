import { spawnSync } from 'node:child_process';
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { packBuiltPackage, Program, temporaryFolder } from '@quorate/test-kit';
import { expect, it, onTestFinished } from 'vitest';
import { run } from './bullmq/project.js';

const flags = ['--permission', '--allow-fs-read=*', '--allow-fs-write=*', '--allow-net'];
const sync = "fs.promises.open('.').then((handle) => handle.sync())";
const allowsSyncs = spawnSync(process.execPath, [...flags, '-e', sync]).status === 0;

it.runIf(allowsSyncs)(
  "under Node.js's permission model, an embedded node keeps its data, and saves it when its volume is deleted",
  async () => {
    const cwd = temporaryFolder(onTestFinished);
    await run(cwd, 'npm', 'install', '--offline', '--prefix', cwd, packBuiltPackage(cwd));
    writeFileSync(
      join(cwd, 'app.mjs'),
      `import { embed } from 'quorate/embed';
      const { db } = await embed({ variables: { RAFT_VOLUME_DIR: 'volume' } });
      console.log('start ' + (await db.increment('starts')));
      setInterval(() => {}, 1000);`,
    );
    await using first = Program.node([...flags, 'app.mjs'], { cwd });
    await first.printed('start 1');
    await first.stop();
    await using second = Program.node([...flags, 'app.mjs'], { cwd });
    await second.printed('start 2');

    rmSync(join(cwd, 'volume'), { recursive: true });
    await second.printed('mkdir -p');
    mkdirSync(join(cwd, 'volume/rescue'), { recursive: true });
    const [, file] = await second.until('it has saved', () =>
      / in (\S+)\. Copy/.exec(second.output),
    );
    expect(await run(cwd, 'npx', 'quorate', 'verify', file!)).toContain('is a complete backup');
  },
);
