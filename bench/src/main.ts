import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { help, readOptions } from './options.js';
import { fullPlan, quickPlan } from './plan.js';
import { report } from './report/text.js';
import { Run } from './run.js';

for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) {
  process.once(signal, () => process.exit(130));
}
await bench(process.argv.slice(2));

async function bench(args: readonly string[]): Promise<void> {
  const options = readOptions(args);
  if (options.help) {
    process.stdout.write(help);
  } else {
    const startedAt = Date.now();
    const dir = mkdtempSync(join(options.dir, 'quorate-bench-'));
    process.once('exit', () => rmSync(dir, { recursive: true, force: true, maxRetries: 3 }));
    const usual = options.quick ? quickPlan : fullPlan;
    const { rounds } = options;
    const plan = rounds === null ? usual : { ...usual, rounds, failovers: rounds };
    const run = new Run({ ...options, dir }, plan, (text) => {
      const seconds = Math.round((Date.now() - startedAt) / 1000);
      process.stderr.write(`${String(seconds).padStart(5)} s  ${text}\n`);
    });
    const figures = await run.measure((soFar) => {
      if (options.json !== null) writeFileSync(options.json, JSON.stringify(soFar, null, 2));
    });
    process.stdout.write(`\n${report(figures)}\n`);
  }
}
