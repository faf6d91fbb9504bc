import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

/**
 * Reads all JUnit reports below a folder. Returns the tests that have run, each with its `failure` or undefined.
 * `report` is the path of the test's report within the folder, without `.xml`.
 */
export function testsIn(folder) {
  const files = existsSync(folder) ? readdirSync(folder, { recursive: true }) : [];
  return files
    .filter((file) => file.endsWith('.xml'))
    .flatMap((file) =>
      readFileSync(join(folder, file), 'utf8')
        .split('<testcase')
        .slice(1)
        .filter((xml) => !xml.includes('<skipped'))
        .map((xml) => ({ report: file.slice(0, -'.xml'.length), ...testOf(xml) })),
    );
}

/** The files whose tests have taken the most time together, slowest first. */
export function slowestFiles(tests, count) {
  const files = new Map();
  for (const { report, file, seconds = 0 } of tests) {
    const name = report === 'junit' ? file : `${report}/${file}`;
    files.set(name, { name, seconds: seconds + (files.get(name)?.seconds ?? 0) });
  }
  return [...files.values()].sort((a, b) => b.seconds - a.seconds).slice(0, count);
}

function testOf(xml) {
  const attribute = (name) => textOf(new RegExp(` ${name}="(.*?)"`, 's').exec(xml)?.[1] ?? '');
  const failed = /<(failure|error)\b(?:"[^"]*"|[^">])*?(?:\/>|>(?<text>.*?)<\/\1>)/s.exec(xml);
  const failure = failed ? textOf(failed.groups.text ?? '').trim() : undefined;
  const seconds = Number(attribute('time'));
  return { file: attribute('classname'), name: attribute('name'), failure, seconds };
}

const entities = { lt: '<', gt: '>', quot: '"', apos: "'", amp: '&' };
const textOf = (xml) =>
  xml.replace(
    /<!\[CDATA\[(.*?)]]>|&(lt|gt|quot|apos|amp);/gs,
    (_, raw, name) => raw ?? entities[name],
  );
