import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { root, temporaryFolder } from '@quorate/test-kit';
import { expect, it, onTestFinished } from 'vitest';
import manifest from '../../../package.json' with { type: 'json' };
import { run } from '../bullmq/project.js';

/** Runs a command, and prints the peak memory of its largest process. Node.js does not report that for its children. */
const meter = `import resource, subprocess, sys
subprocess.run(sys.argv[1:], check=True)
print('peak KiB', resource.getrusage(resource.RUSAGE_CHILDREN).ru_maxrss)`;

it.runIf(process.platform === 'linux')(
  'in the environment of `npm test`, no process of the linter needs more than 1.4 GiB',
  async () => {
    const file = join(temporaryFolder(onTestFinished), 'meter.py');
    writeFileSync(file, meter);
    const command = `python3 '${file}' ${manifest.nx.targets.lint.command}`;
    const script = `import { runChecks } from './tools/lib/run-checks.mjs';
      process.exit(await runChecks([${JSON.stringify(command)}]));`;
    const output = await run(root, process.execPath, '--input-type=module', '-e', script);
    expect(Number(/peak KiB (\d+)/.exec(output)?.[1]) / 2 ** 20).toBeLessThan(1.4);
  },
);
