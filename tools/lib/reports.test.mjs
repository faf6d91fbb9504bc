import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { temporaryFolder } from '../test-kit/index.mjs';
import { slowestFiles, testsIn } from './reports.mjs';

test('a report gives the passed and the failed tests, and leaves out the skipped ones', (t) => {
  const folder = temporaryFolder((remove) => t.after(remove));
  const xml = `<testsuite name="a" tests="4">
    <testcase classname="a.ts" name="one &gt; passes" time="1.5"/>
    <testcase classname="a.ts" name="skipped"><skipped/></testcase>
    <testcase name="fails" classname="a.ts"><failure message="1 > 2">1 &lt; 2</failure></testcase>
    <testcase name="throws" classname="a.ts"><error><![CDATA[<p>]]></error></testcase>
  </testsuite>`;
  writeFileSync(join(folder, 'a.xml'), xml);
  assert.deepEqual(testsIn(folder).map(Object.values), [
    ['a', 'a.ts', 'one > passes', undefined, 1.5],
    ['a', 'a.ts', 'fails', '1 < 2', 0],
    ['a', 'a.ts', 'throws', '<p>', 0],
  ]);
});

test('a file is as slow as all its tests together', () => {
  const tests = Object.entries({ a: [3], b: [2, 2], c: [1] }).flatMap(([file, times]) =>
    times.map((seconds) => ({ report: 'p', file, seconds })),
  );
  assert.deepEqual(slowestFiles(tests, 2), [
    { name: 'p/b', seconds: 4 },
    { name: 'p/a', seconds: 3 },
  ]);
});
