import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { describedVariables } from '@quorate/settings';
import { expect, it } from 'vitest';
import { help } from './help.js';

it('the help lists the variables with their defaults', () => {
  expect(help()).toMatch(/HTTP_SERVER_PORT .*8000/);
  expect(help()).toMatch(/RAFT_ELECTION_MS .*500-1000/);
  expect(help()).toMatch(/RAFT_LEASE_READS .*off/);
  expect(help()).toMatch(/RAFT_AUTOPILOT .*off/);
  expect(help()).toMatch(/QUORATE_ALLOWED_HOSTS /);
});

// After a change of the variables, build libs/settings. Then `vitest -u` writes the table anew, and
// keeps the rest of the page.
it('the table in docs/reference/variables.md has all variables', async () => {
  const file = fileURLToPath(new URL('../../../../docs/reference/variables.md', import.meta.url));
  const rows = describedVariables().map(({ name, description, byDefault }) => {
    const setting = byDefault === null ? name : `${name}=${byDefault}`;
    return `| \`${setting}\` | ${description.replaceAll(/[A-Z]+_\w+|[^ ]+[=:][^ ]*\w/g, '`$&`')} |\n`;
  });
  const table = `| variable | meaning |\n| --- | --- |\n${rows.join('')}`;
  const page = readFileSync(file, 'utf8');
  expect(page).toContain('\n| variable |');
  await expect(page.replace(/(^\|.*\n)+/m, () => table)).toMatchFileSnapshot(file);
});
