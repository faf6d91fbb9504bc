import { execFileSync } from 'node:child_process';
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import {
  eventually,
  freePorts,
  packBuiltPackage,
  Program,
  samplesOf,
  temporaryFolder,
  userEnvironment,
} from '@quorate/test-kit';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';

const project = temporaryFolder(afterAll);
const sqlite = './node_modules/quorate/examples/sqlite';
const [copy, ...tutorial] = samplesOf('docs/library/tutorial.md', 'shell');

const options = { cwd: project, env: userEnvironment, encoding: 'utf8', stdio: 'pipe' } as const;
const shell = (script: string, ...args: string[]) =>
  execFileSync('bash', ['-ec', script.replaceAll('curl', 'curl -sf'), 'bash', ...args], options);

beforeAll(() => {
  shell(`npm init --yes; npm install --offline "$1"\n${copy}`, packBuiltPackage(project));
});

/** One process of an example, which its documented command starts. */
class ExampleNode {
  program!: Program;

  constructor(private readonly command: string) {}

  get ports(): string[] {
    return this.command.match(/\d{4,}/g)!;
  }

  async start(): Promise<void> {
    const program = Program.node(this.command.split(' ').slice(1), { cwd: project });
    onTestFinished(() => program.signal('SIGKILL'));
    this.program = program;
    await program.printed('listening');
  }

  async call(method: string, path: string): Promise<unknown> {
    const response = await fetch(`http://127.0.0.1:${this.ports[0]}${path}`, { method });
    return { status: response.status, ...((await response.json()) as object) };
  }

  shows(path: string, body: object): Promise<void> {
    return eventually(async () => expect(await this.call('GET', path)).toMatchObject(body));
  }

  ready(): Promise<void> {
    return this.shows('/status', { unreadiness: null });
  }
}

const examples = [
  {
    name: 'key-value',
    blocks: tutorial,
    printed: { joined: '{"value":"hello"}', killed: '{"previous":"hello"}\n' },
    write: (key: string) => `/set?key=${key}&value=7`,
    read: (key: string): [string, object] => [`/get?key=${key}`, { value: '7' }],
    invalid: ['/set?key=a', '/sett'],
  },
  {
    name: 'sqlite',
    blocks: samplesOf('examples/sqlite/README.md', 'shell'),
    printed: { joined: '{"name":"shop","balance":30}', killed: '' },
    write: (key: string) => `/account?name=${key}&balance=7`,
    read: (key: string): [string, object] => [`/account?name=${key}`, { balance: 7 }],
    invalid: [
      '/account?name=a&balance=random()',
      '/transfer?id=t1&from=wallet&to=shop&amount=1&memo=repeated',
      '/transfer?id=t2&from=wallet&to=shop&amount=71&memo=overdraft',
      '/transfer?id=t3&from=wallet&to=nobody&amount=1&memo=unknown',
    ],
  },
];

it.for(examples)(
  'the example $name keeps its writes through a join, a killed leader, a restart from a snapshot and a wiped first node',
  { timeout: 300_000 },
  async ({ name, blocks, printed, write, read, invalid }) => {
    const first = await freePorts(6);
    const [starts, calls, afterKill = ''] = blocks.map((block) =>
      block.replaceAll(/\b([89])\d0(\d)\b/g, (_, kind, n) =>
        String(first + (kind === '8' ? 0 : 3) + Number(n) - 1),
      ),
    );
    const nodes = starts!.match(/.+/g)!.map((command) => new ExampleNode(command));
    const [n1, n2, n3] = nodes as [ExampleNode, ExampleNode, ExampleNode];
    const put = async (node: ExampleNode, path: string) =>
      expect(await node.call('PUT', path)).toMatchObject({ status: 200 });
    const hasAllWrites = async (node: ExampleNode) => {
      for (const key of ['in-snapshot', 'in-log']) await node.shows(...read(key));
    };
    await Promise.all(nodes.map((node) => node.start()));
    expect(shell(calls!)).toContain(printed.joined);
    for (const path of invalid) {
      expect(await n2.call('PUT', path)).toMatchObject({ status: 400, outcome: 'not-applied' });
    }
    for (const node of nodes) await node.ready();
    await put(n3, write('in-snapshot'));
    await n1.shows(...read('in-snapshot'));
    await put(n1, '/snapshot');

    await n1.program.end('SIGKILL');
    await n2.shows(...read('in-snapshot'));
    expect(shell(afterKill)).toBe(printed.killed);
    await put(n2, write('in-log'));
    await n1.start();
    await hasAllWrites(n1);

    expect(await n1.program.end('SIGINT')).toMatchObject({ code: 0 });
    await rm(join(project, `${name}-data/n1`), { recursive: true });
    await n1.start();
    await n1.program.printed('does not bootstrap a new one');
    expect(await n1.call('PUT', write('lost'))).toMatchObject({
      status: 503,
      outcome: 'not-applied',
    });
    await put(n2, `/join?id=n1&address=127.0.0.1:${n1.ports[1]}`);
    await n1.ready();
    await hasAllWrites(n1);
    for (const { program } of nodes) expect(await program.stop()).toMatchObject({ code: 0 });
  },
);

describe("the SQLite example's state machine", () => {
  const run = (code: string, limit = 'unlimited') =>
    shell(
      `ulimit -f ${limit}; node --input-type=module -e "$1"`,
      `import { Bank } from '${sqlite}/bank.mjs';
      const [bank, other] = [new Bank('a.db'), new Bank('b.db')];
      const apply = (...change) => bank.apply({ data: Buffer.from(JSON.stringify(change)) });
      const grow = (id) => apply('transfer', id, 'a', 'b', '1', 'x'.repeat(5e6));
      apply('open', 'a', '10');
      apply('open', 'b', '0');
      ${code}`,
    );

  it('keeps later commands out of an open snapshot', () => {
    const output = run(`grow('1');
      const [chunks, state] = [bank.snapshot(), other.restore()];
      await state.write(chunks.next().value);
      grow('2');
      for (const chunk of chunks) await state.write(chunk);
      await state.finish();
      const size = Buffer.concat([...other.snapshot()]).length;
      console.log(bank.account('b').balance, other.account('b').balance, size < 6e6);`);
    expect(output).toBe('2 1 true\n');
  });

  it('fails an open snapshot when a restoration replaces the database', () => {
    const code = `const [chunks, state] = [bank.snapshot(), bank.restore()];
      chunks.next();
      for (const chunk of other.snapshot()) await state.write(chunk);
      await state.finish();
      chunks.next();`;
    expect(() => run(code)).toThrow('has replaced the database');
  });

  it('does not turn a disk error into a rejected command', () => {
    const code = `try { grow('1') } catch ({ name, code }) { console.log(name, code) }`;
    expect(run(code, '1000')).toBe('Error ERR_SQLITE_ERROR\n');
  });
});
