import { readFileSync } from 'node:fs';
import { parseSize } from '@quorate/contract';
import { expect, onTestFinished, test, vi } from 'vitest';
import { readConfig } from '../hosts/config.js';
import { memoryOfProcess, planMemory } from './memory.js';

const MIB = 2 ** 20;
const configWith = (quota: string) => readConfig({ QUORATE_QUOTA: quota }, false);

test.each([
  '512MiB',
  '512 mib',
  '512Mi',
  '512m',
  '0.5G',
  '536870912',
  '536870912B',
  ' "512M"\r',
  '536.870912MB',
])('QUORATE_QUOTA=%j means 512 MiB', (text) =>
  expect(configWith(text).memory.quotaBytes).toBe(512 * MIB),
);

test.each([
  ['512', 'without a unit means bytes'],
  ['0', 'at least'],
  ['-1g', 'must be a size'],
  ['1,5g', 'for example 512MiB or 1.5GiB'],
  ['80%', 'must be a size'],
  ['9999999t', 'at most'],
])('QUORATE_QUOTA=%s is refused with "%s"', (text, reason) => {
  expect(() => configWith(text)).toThrow(new RegExp(`^QUORATE_QUOTA=[^\n]*${reason}[^\n]*$`));
});

test('only a quota that may not fit into memory causes a warning', () => {
  expect(configWith('1m').warnings).toEqual([]);
  expect(configWith('100t').warnings).toEqual([expect.stringContaining('may run out of memory')]);
});

test('the heap limit leaves out the space for new objects if a flag sets the rest', () => {
  vi.stubEnv('NODE_OPTIONS', '--max-old-space-size=100 --max_old_space_size=200');
  onTestFinished(() => void vi.unstubAllEnvs());
  expect(memoryOfProcess().heap).toBe(200 * MIB);
});

test('the default quotas and budgets are those in the manual', () => {
  const page = readFileSync(
    new URL('../../../../docs/reference/memory.md', import.meta.url),
    'utf8',
  );
  const rows = [...page.matchAll(/^\| (\d+ .iB) +\| (\d+ .iB) +\| (\d+ .iB) /gm)];
  expect(rows.length).toBeGreaterThan(3);
  for (const row of rows) {
    const [total, heap, quota] = row.slice(1).map((size) => parseSize(size));
    const plan = planMemory({ total: total!, heap: heap! });
    expect(plan.quotaBytes).toBe(quota);
    expect(page).toMatch(
      new RegExp(`^\\| ${row[1]} +\\| ${plan.budgetBytes / MIB} MiB +\\| [\\d,]+ +\\|`, 'm'),
    );
  }
});
