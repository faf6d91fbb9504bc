import { spawnSync } from 'node:child_process';
import { X509Certificate } from 'node:crypto';
import {
  appendFileSync,
  chmodSync,
  cpSync,
  existsSync,
  lstatSync,
  readlinkSync,
  renameSync,
  rmSync,
  statSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { parseTokenLines } from '@quorate/settings';
import { beforeEach, describe, expect, it } from 'vitest';
import { checkKeepsMember } from '../src/init/init-command.js';
import { changedPlan, newPlan } from '../src/init/plan.js';
import {
  allFiles,
  certificateOf,
  dir,
  init,
  interrupt,
  pathOf,
  textOf,
  useFolder,
  useMembers,
} from './init-folder.js';
import { quorateAt } from './quorate.js';

const listOf = (id: string) => /^RAFT_INITIAL_MEMBERS=(.*)/m.exec(textOf(`${id}/node.env`))![1];
const edit = (name: string, from: string | RegExp, to: string) =>
  writeFileSync(pathOf(name), textOf(name).replace(from, to));

describe('members and names', () => {
  useMembers('n1=a,n2=b,n3=c');

  it('a replacement reaches each list, leaves nothing of the old node, and names the steps', async () => {
    appendFileSync(pathOf('n1/node.env'), 'LOG_LEVEL=debug\n');
    chmodSync(pathOf('n1/node.env'), 0o644);
    const { output } = await init('--add', 'n4=d', '--retire', ' N3,');
    expect(output).toMatch(
      /On d:\n.*members add n4 d:9000\n.*members remove n3\n.*n1\/node.env to a\n.*--replace-tokens all/s,
    );
    for (const id of ['n1', 'n2', 'n4']) expect(listOf(id)).toBe('n1=a:9000,n2=b:9000,n4=d:9000');
    expect(textOf('n1/node.env')).toContain('LOG_LEVEL=debug');
    expect(statSync(pathOf('n1/node.env')).mode & 0o777).toBe(0o644);
    expect(textOf('client.sh')).toContain('https://b:8000,https://d:8000\n');
    await init('--renew');
    expect(existsSync(pathOf('n3'))).toBe(false);
  });

  it("a move changes all lists, and only that node's certificate", async () => {
    const kept = textOf('n1/n1.pem');
    const { output } = await init('--move', 'n2 = https://[FD00::2]:9100/');
    expect(output).toContain('Without its volume');
    expect(listOf('n1')).toBe('n1=a:9000,n2=[fd00::2]:9100,n3=c:9000');
    expect(textOf('n2/node.env')).toContain('RAFT_HOST=::\nRAFT_SERVER_PORT=9100\n');
    expect(certificateOf('n2').checkIP('fd00::2')).toBeDefined();
    expect(certificateOf('n2').checkHost('b')).toBeUndefined();
    expect(textOf('n1/n1.pem')).toBe(kept);
  });

  it("a name reaches the certificates and the settings, except a user's own value", async () => {
    edit('n2/node.env', 'ALLOWED_HOSTS=', 'ALLOWED_HOSTS=own');
    const { errors } = await init('--add-names', 'https://DB.example:443/,', '--add-names', 'lb');
    expect(errors).toContain('n2/node.env keeps your own QUORATE_ALLOWED_HOSTS');
    expect(certificateOf('n1').subjectAltName).toContain('DNS:db.example, DNS:lb');
    expect((await init('--remove-names', 'lb,bl')).errors).toContain('no name bl');
    expect(certificateOf('n1').checkHost('lb')).toBeUndefined();
    expect(textOf('n1/node.env')).toContain('ALLOWED_HOSTS=db.example\n');
  });

  it('refuses a change that is wrong, and changes nothing', async () => {
    const before = allFiles();
    for (const [line, cause] of [
      ['--retire n9', 'The nodes are n1, n2, n3'],
      ['--retire n1,n2,n3', 'no node'],
      ['--retire ,', 'names no node'],
      ['--move n2=a', 'used twice'],
      ['--move n2', 'is not like'],
      ['--add n2=x', '--move'],
      ['--add-names n2', 'act as that node'],
      ['--names lb', '--add-names'],
      [
        '--replace-tokens app,writer',
        'Word 2 of the list is not the name of a token. The names are admin, app, monitoring',
      ],
      ['--replace-authority 2', '--replace-authority 1 first'],
    ] as const) {
      const { code, errors } = await init(...line.split(' '));
      expect([code, errors], line).toEqual([2, expect.stringContaining(cause)]);
    }
    expect(allFiles()).toEqual(before);
  });

  it('never gives a retired id to another node', async () => {
    await init('--retire', 'n3');
    expect((await init('--add', 'n3=d')).errors).toContain('new id');
  });

  it('retires the last founder only if the cluster has a remaining node as a voter', async () => {
    const args = ['init', '--dir', dir, '--add', 'n4=d', '--retire', 'n1,n2,n3'];
    const { code, errors } = await quorateAt('unused.invalid', [...args, '--token-file', dir]);
    expect([code, errors]).toEqual([1, expect.stringContaining('second cluster')]);

    const before = newPlan('n1=a', '');
    const after = changedPlan(before, { add: 'n2=b', retire: 'n1' });
    const check = (address: string, role: 'voter' | 'learner') =>
      checkKeepsMember({ before, after }, () =>
        Promise.resolve([{ id: 'n2', address, role, url: null }]),
      );
    await expect(check('b:9000', 'learner')).rejects.toThrow('second cluster');
    await expect(check('other:9000', 'voter')).rejects.toThrow('second cluster');
    await check('b:9000', 'voter');
  });

  it.each([
    [[], '--move n1=d --retire n2,n3'],
    [['--move', 'n1=d'], '--retire n2,n3'],
    [['--retire', 'n2,n3'], '--move n1=d'],
    [['--add', 'n4=d'], '--retire n1,n2,n3'],
  ])('after %j, %s needs the cluster, or the word that it is gone', async (earlier, line) => {
    if (earlier.length > 0) expect((await init(...earlier)).code).toBe(0);
    const { code, errors } = await init(...line.split(' '), '--token-file', dir);
    expect([code, errors]).toEqual([1, expect.stringMatching(/second cluster.*--cluster-is-gone/)]);
    const { output } = await init(...line.split(' '), '--cluster-is-gone');
    expect(output).toContain('quorate restore');
    expect(output).not.toMatch(/quorate members|volume along|one at a time/);
  });

  it('moves the last founder only if the list keeps all members of the cluster', async () => {
    const before = changedPlan(newPlan('n1=a,n2=b', ''), { retire: 'n2' });
    const change = { before, after: changedPlan(before, { move: 'n1=c' }) };
    const n1 = { id: 'n1', address: 'a:9000', role: 'voter', url: null } as const;
    const n2 = { ...n1, id: 'n2', address: 'b:9000' };
    await checkKeepsMember(change, () => Promise.resolve([n1]));
    await expect(checkKeepsMember(change, () => Promise.resolve([n1, n2]))).rejects.toThrow(
      'second cluster',
    );
    const silence = new Error('No answer. Nothing was changed.');
    await expect(checkKeepsMember(change, () => Promise.reject(silence))).rejects.toThrow(
      /^(?!(.*Nothing was changed){2}).*No answer/,
    );
  });

  it('says what to type inside the folder, and without an option', async () => {
    const inside = ['init', '--dir', pathOf('quorate-cluster'), '--update'];
    expect((await quorateAt('unused.invalid', inside)).errors).toContain('Use --dir');
    expect((await init()).errors).toContain('has a cluster');
  });
});

describe('secrets', () => {
  useMembers('n1=a');

  it("a node's folder has no token of its own, and follows tokens also after a move of the folder", async () => {
    renameSync(dir, `${dir}2`);
    await quorateAt('unused.invalid', ['init', '--dir', `${dir}2`, '--update']);
    renameSync(`${dir}2`, dir);
    await init('--update');
    expect(readlinkSync(pathOf('n1/tokens'))).toBe(pathOf('tokens'));
  });

  it('a new token has the rights of the old token, and the old token is valid until it is withdrawn', async () => {
    appendFileSync(
      pathOf('tokens'),
      `writer:"a #b/" reader:c/ ${'3f9c'.repeat(8)} team a # ours\r\n`,
    );
    const lines = () => parseTokenLines(textOf('n1/tokens'));
    const old = lines();
    await init('--replace-tokens', 'App');
    const { output } = await init('--replace-tokens', 'all');
    expect(output).toMatch(/ tokens to a\n.*writer.token\n.*line 8 of tokens/s);
    expect(lines()).toHaveLength(8);
    for (const { token } of lines()) expect(output).not.toContain(token);

    await init('--withdraw-tokens');
    expect(lines().map(({ rights, name }) => `${rights} ${name}`)).toEqual([
      'operator admin',
      'writer app',
      'reader monitoring',
      'writer:"a #b/" reader:c/ team a',
    ]);
    for (const { token } of old) expect(JSON.stringify(allFiles())).not.toContain(token);
    expect(textOf('writer.token')).toBe(`${lines()[1]!.token}\n`);
  });

  it('does not report a token as withdrawn whose new line is gone', async () => {
    await init('--replace-tokens', 'app');
    edit('tokens', /.* app\n/, '');
    expect((await init('--withdraw-tokens')).errors).toContain('Line 2 of tokens is marked');
  });

  it('names the tokens that it withdraws, and fails if there are none', async () => {
    await init('--replace-tokens', 'app');
    expect((await init('--withdraw-tokens')).output).toMatch(/old tokens.*:\n {2}app\n/);
    const { code, errors } = await init('--withdraw-tokens');
    expect([code, errors]).toEqual([2, expect.stringContaining('No token is marked')]);
  });

  it('rejects a line of tokens that a node rejects', async () => {
    appendFileSync(pathOf('tokens'), 'writer 3f9c3f9c3f9c3f9c billing\n');
    const { code, errors } = await init('--update');
    expect([code, errors]).toEqual([1, expect.stringContaining('fewer than 32 characters')]);
  });

  it('client.sh warns if it is loaded from a copy of the folder', () => {
    cpSync(dir, `${dir}2`, { recursive: true });
    const errorsIn = (cwd: string) =>
      spawnSync('bash', ['--norc', '-uc', '. ./client.sh'], { cwd, encoding: 'utf8' }).stderr;
    expect([errorsIn(dir), errorsIn(`${dir}2`)]).toEqual(['', expect.stringContaining('--update')]);
  });

  it('a certificate is trusted before and after each step to a new authority, also a repeated one', async () => {
    const trusts = (authorities: string, cert: string) =>
      authorities
        .split(/(?=-----BEGIN)/)
        .some((each) => new X509Certificate(cert).verify(new X509Certificate(each).publicKey));
    const first = textOf('n1/n1.pem');
    for (const step of '112233') {
      const [authorities, cert] = [textOf('n1/ca.pem'), textOf('n1/n1.pem')];
      expect((await init('--replace-authority', step)).code).toBe(0);
      expect(trusts(authorities, textOf('n1/n1.pem'))).toBe(true);
      expect(trusts(textOf('n1/ca.pem'), cert)).toBe(true);
      const tooEarly = step === '1' ? '3' : '1';
      if (step !== '3') expect((await init('--replace-authority', tooEarly)).code).toBe(2);
    }
    expect((await init('--replace-authority', '3')).output).toMatch(/^No node needs new files/);
    expect(trusts(textOf('n1/ca.pem'), first)).toBe(false);
  });
});

describe('a folder of plan 1', () => {
  const setAge = (name: string, seconds: number) =>
    utimesSync(pathOf(name), 0, Date.now() / 1000 - seconds);

  useMembers('n1=a,n2=b');
  /** As version 0.2 left it after `--members n1=a --add n2=b`. */
  beforeEach(() => {
    const node = { raftPort: 9000, httpPort: 8000 };
    const nodes = [
      { id: 'n1', host: 'a', ...node, initial: true },
      { id: 'n2', host: 'b', ...node, initial: false },
    ];
    writeFileSync(pathOf('cluster.json'), JSON.stringify({ version: 1, nodes, names: [] }));
    for (const { id } of nodes) {
      edit(`${id}/node.env`, ',n2=b:9000', '');
      rmSync(pathOf(`${id}/tokens`));
      writeFileSync(pathOf(`${id}/tokens`), textOf('tokens'));
      setAge(`${id}/tokens`, 100);
    }
    appendFileSync(pathOf('n2/node.env'), 'RAFT_ADVERTISE_HOST=b\nHTTP_ADVERTISE_HOST=b\n');
    setAge('tokens', 50);
  });

  it('keeps its settings and its copies of tokens until --update', async () => {
    expect((await init('--renew')).errors).toContain('--update');
    expect([listOf('n1'), lstatSync(pathOf('n1/tokens')).isFile()]).toEqual(['n1=a:9000', true]);
    expect((await init('--update')).errors).toBe('');
    expect(listOf('n1')).toBe('n1=a:9000,n2=b:9000');
    expect(readlinkSync(pathOf('n1/tokens'))).toBe(pathOf('tokens'));
  });

  it('moves the advertised hosts of an added node', async () => {
    await init('--move', 'n2=c');
    expect(textOf('n2/node.env')).toContain('RAFT_ADVERTISE_HOST=c\nHTTP_ADVERTISE_HOST=c\n');
  });

  it.each(['--renew', '--update'])('%s sets older copies aside, and says so', async (flag) => {
    const withdrawn = textOf('writer.token').trim();
    edit('tokens', withdrawn, '3f9c'.repeat(8));
    const { output, errors } = await init(flag);
    expect(textOf('n2/tokens')).toBe(textOf('tokens'));
    expect(textOf('tokens') + errors).not.toContain(withdrawn);
    expect(textOf(/\.old-tokens\/n2-\d+/.exec(errors)![0])).toContain(withdrawn);
    expect(errors).toMatch(/become valid on n2: app \(line 2\)\. .*revoked/);
    expect(output).toContain(' tokens to b');
  });

  it.each([
    ['a token was added to a copy', /$/, `writer ${'5e0a'.repeat(8)} billing\n`, 0, 'line 4'],
    ['a token was replaced in a copy', /\w+ app/, `${'5e0a'.repeat(8)} app`, 0, 'line 2'],
    ['a token was withdrawn from an older copy', /.* app\n/, '', 100, 'line 2'],
  ])('lets the user decide if %s', async (_, from, to, age, line) => {
    edit('n2/tokens', from, to);
    setAge('n2/tokens', age);
    const before = allFiles();
    const { code, errors } = await init('--retire', 'n2');
    expect([code, errors]).toEqual([1, expect.stringMatching(`n2/tokens .*${line}`)]);
    expect(allFiles()).toEqual(before);
    rmSync(pathOf('n2/tokens'));
    expect((await init('--update')).code).toBe(0);
  });
});

describe('after an interruption', () => {
  beforeEach(useFolder);

  it.each(['ca.key', 'cluster.json', 'client.sh'])(
    'at %s, --members can be repeated',
    async (file) => {
      await interrupt(file, '--members', 'n1=a');
      expect((await init('--members', 'n1=a')).code).toBe(0);
      certificateOf('n1');
      expect(textOf('n1/tokens')).toContain(textOf('operator.token').trim());
    },
  );

  const change = '--add n3=c --retire n2 --add-names lb --replace-tokens app'.split(' ');
  it.each([
    ['cluster.json', change],
    ['writer.token', change],
    ['n1/n1.key', change],
    ['n1/node.env', ['--update']],
    ['n3/tokens', ['--renew']],
  ])('at %s, the next run completes the change and names its steps', async (file, next) => {
    await init('--members', 'n1=a,n2=b');
    await interrupt(file, ...change);
    const { output } = await init(...next);
    expect(output).toMatch(/members add n3.*members remove n2.*n1\/n1.key.* tokens to a/s);
    for (const id of ['n1', 'n3']) {
      expect(certificateOf(id).checkHost('lb')).toBe('lb');
      expect(textOf(`${id}/node.env`)).toMatch(/=n1=a:9000,n3=c:9000\n.*HOSTS=lb\n/s);
      expect(parseTokenLines(textOf(`${id}/tokens`))[2]!.token).toBe(textOf('writer.token').trim());
    }
    expect(Object.keys(allFiles()).join()).not.toMatch(/n2|partial|unfinished/);
  });
});
