import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished } from 'vitest';
import { freePorts, Program, samplesOf } from './index.mjs';

/** The samples of a page that are in no example. Together they form one program. */
export interface PageProgram {
  readonly page: string;
  readonly code: string;
}

/** These pages have tests of their own: the first has several files, and the program of the second never ends. */
export const [tutorialPage, streamPage] = [
  'docs/applications/first-app.md',
  'docs/reference/stream.md',
] as const;

const withoutIndent = (code: string) => code.replaceAll(/^ +/gm, '').trim();

/** @param root this repository, or the checkout of a release */
export function pageProgramsIn(root: string): PageProgram[] {
  const filesIn = (folder: string, extension: string) =>
    readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' })
      .filter((name) => name.endsWith(extension) && !/^api\/|node_modules/.test(name))
      .map((name) => `${folder}/${name}`);
  const examples = [...filesIn('examples', '.ts'), ...filesIn('examples', '.mjs'), streamPage].map(
    (file) => withoutIndent(readFileSync(join(root, file), 'utf8')),
  );
  // A sample may leave out what an example has between its paragraphs, such as the lines after the imports.
  const isInExample = (sample: string) =>
    examples.some((example) =>
      sample.split('\n\n').every((paragraph) => example.includes(withoutIndent(paragraph))),
    );
  const codeOf = (page: string) =>
    samplesOf(join(root, page), 'code')
      .filter((sample) => !isInExample(sample))
      .join('');
  return ['README.md', 'libs/raft/README.md', ...filesIn('docs', '.md')]
    .filter((page) => page !== tutorialPage && page !== streamPage)
    .map((page) => ({ page, code: codeOf(page) }))
    .filter(({ code }) => code !== '');
}

/**
 * Expects each program to run as JavaScript, and to print what its comments say. One process runs the pages in turn, because
 * loading the libraries takes longer than the samples.
 * @param folder has the packages that the programs import
 * @param urls take the places of the ports 8000, 8001 and 8002
 */
export async function expectPrintedComments(
  programs: readonly PageProgram[],
  folder: string,
  urls: readonly string[],
): Promise<void> {
  let script = '';
  let expected = '';
  const peerPort = await freePorts(1);
  for (const { page, code } of programs) {
    const file = `${page.replaceAll('/', '-')}.mjs`;
    const source = code
      .replaceAll(/\b9301\b/g, `${peerPort}`)
      .replaceAll(/http:\/\/localhost:800(\d)/g, (_, i: string) => urls[Number(i)]!);
    writeFileSync(join(folder, file), source);
    script += `console.log('${page}'); await import('./${file}');`;
    expected += `${page}\n${source.match(/(?<=; \/\/ ).*\n/g)?.join('') ?? ''}`;
  }
  const program = Program.node(['--input-type=module', '-e', script], { cwd: folder, env: {} });
  onTestFinished(() => program.signal('SIGKILL'));
  expect(await program.exit, program.output).toMatchObject({ code: 0 });
  expect(program.output).toBe(expected);
}
