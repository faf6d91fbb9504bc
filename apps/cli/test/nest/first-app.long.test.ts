import { fileURLToPath } from 'node:url';
import { expect, it, onTestFinished } from 'vitest';
import {
  freePorts,
  Program,
  samplesOf,
  temporaryFolder,
  userEnvironment,
} from '../../../../tools/test-kit/index.mjs';
import { run } from '../installation.js';

const root = fileURLToPath(new URL('../../../..', import.meta.url));

/** The command that saves a file of the tutorial under the name in its first line. */
function asCommand(sample: string): string {
  const [, file] = /^\/\/ (\S+)\n/.exec(sample) ?? [];
  return file === undefined ? sample : `cat > ${file} <<'END'\n${sample}END\n`;
}

it('the tutorial works from an empty folder, and each request gets the answer in its comment', async () => {
  const dir = temporaryFolder(onTestFinished);
  run('npm', ['pack', '--silent', '--pack-destination', dir], root);
  const port = await freePorts(8);
  const steps = samplesOf('docs/applications/first-app.md', 'code', 'shell')
    .map(asCommand)
    .join('')
    .replaceAll(/\b300(\d)\b/g, (_, n: string) => `${port + Number(n)}`)
    .replaceAll(/\b910(\d)\b/g, (_, n: string) => `${port + 4 + Number(n)}`);

  // A step that fails must not leave its replicas behind.
  const script = `trap 'kill $(jobs -p) 2> /dev/null || true; wait' EXIT\n${steps}`;
  const options = { name: 'the tutorial', cwd: dir, env: userEnvironment, detached: true };
  const shell = new Program('bash', ['-ec', script], options);
  onTestFinished(() => shell.signal('SIGKILL'));
  expect(await shell.exit, shell.output).toMatchObject({ code: 0 });
  expect(shell.stdout.match(/^\d+$/gm)).toEqual(steps.match(/(?<=^ask .*# ).*/gm));
});
