import { execFileSync } from 'node:child_process';
import {
  appendFileSync,
  existsSync,
  mkdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { variablesIn } from '@quorate/settings';
import { temporaryFolder } from '@quorate/test-kit';
import { afterAll, beforeEach, describe, expect, it } from 'vitest';
import { certificateOf, init, interrupt, pathOf, textOf, useMembers } from './init-folder.js';

const cwd = temporaryFolder(afterAll);
function issue(name: string, issuer?: string) {
  const signer = issuer === undefined ? '' : ` -CA ${issuer}.pem -CAkey ${issuer}.key`;
  const command = `req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=${name} -keyout ${name}.key -out ${name}.pem${signer}`;
  execFileSync('openssl', command.split(' '), { cwd, stdio: 'pipe' });
  const read = (extension: string) => readFileSync(join(cwd, `${name}.${extension}`), 'utf8');
  return { cert: read('pem'), key: read('key') };
}
const root = issue('root');
const intermediate = issue('intermediate', 'root');
const leaf = issue('leaf', 'intermediate');
const company = [leaf.cert + intermediate.cert, leaf.key, root.cert];

const put = (name: string, text: string) => writeFileSync(pathOf(name), text);
const namesOf = (id: string, folder = id) =>
  [`${id}.pem`, `${id}.key`, 'ca.pem'].map((name) => `${folder}/${name}`);
const copiesOf = (id: string, number = 1) => namesOf(id, `.old-certificates/${id}-${number}`);
const install = (id: string) => namesOf(id).forEach((name, at) => put(name, company[at]!));

useMembers('n1=a,n2=b');

describe("with a company's certificates", () => {
  beforeEach(() => ['n1', 'n2'].forEach(install));

  it.each([
    '--replace-tokens=all',
    '--update',
    '--add=n3=c',
    '--retire=n2',
    '--move=n1=c',
    '--add-names=lb',
    '--replace-authority=1',
    '--replace-authority=3',
  ])('%s keeps the TLS files, and says so', async (change) => {
    const { errors, output } = await init(change);
    expect(namesOf('n1').map(textOf)).toEqual(company);
    expect(errors).toMatch(/TLS files of n1.* stay/);
    expect(output).not.toMatch(/n1\.key|Give the new ca.pem/);
  });

  it.each([
    ['has its leaf last', intermediate.cert + leaf.cert],
    ['lacks a line break', leaf.cert.trim() + intermediate.cert],
  ])('a chain stays that %s', async (_, chain) => {
    put('n1/n1.pem', chain);
    await init('--update');
    expect(textOf('n1/n1.pem')).toBe(chain);
  });

  it('a move names the hosts that the certificate needs', async () => {
    expect((await init('--move=n1=c')).errors).toContain('n1.pem must be from your CA, for n1, c.');
  });

  it.each(['--renew', '--replace-authority=2'])(
    '%s keeps private copies, and warns of downtime',
    async (change) => {
      await init('--replace-authority=1');
      const { errors, output } = await init(change);
      expect(errors).toMatch(/needs downtime.*\.old-certificates\/n1-1/s);
      expect(output).toContain('Stop all nodes');
      expect(copiesOf('n1').map(textOf)).toEqual(company);
      for (const name of copiesOf('n1')) expect(statSync(pathOf(name)).mode & 0o777).toBe(0o600);
      await init('--replace-authority=3');
      certificateOf('n1');
    },
  );

  it.each(namesOf('n1'))(
    'a rerun after an interruption at %s keeps the first copies',
    async (file) => {
      await interrupt(file, '--renew');
      await init('--renew');
      certificateOf('n1');
      expect(copiesOf('n1').map(textOf)).toEqual(company);
    },
  );

  it("a rotation returns to init's CA after the company's root has replaced ca.pem", async () => {
    put('ca.pem', root.cert);
    for (const step of '123') await init('--replace-authority', step);
    certificateOf('n1');
  });

  it('--renew leaves the target of a symbolic link unchanged', async () => {
    renameSync(pathOf('n1/n1.key'), pathOf('../shared.key'));
    symlinkSync(pathOf('../shared.key'), pathOf('n1/n1.key'));
    await init('--renew');
    certificateOf('n1');
    expect(textOf('../shared.key')).toBe(leaf.key);
  });

  it('--retire keeps copies, and advises a shorter list instead of a new CA', async () => {
    const { output } = await init('--retire=n2');
    expect(copiesOf('n2').map(textOf)).toEqual(company);
    expect(existsSync(pathOf('n2'))).toBe(false);
    expect(output).toMatch(/members remove n2.*RAFT_TLS_ALLOWED_PEERS=n1 /s);
    expect(output).not.toContain('--replace-authority');
  });

  it.each([
    ["init's CA", () => undefined],
    ["the company's root as ca.pem", () => put('ca.pem', root.cert)],
    ['no ca.key', () => rmSync(pathOf('ca.key'))],
  ])('--add names the certificate to replace, in a folder with %s', async (_, prepare) => {
    prepare();
    expect((await init('--add=n3=c')).output).toMatch(/n3\/n3.pem \(for n3, c\).*quorate node/s);
  });
});

describe("with init's certificates", () => {
  it('its own files and corrupt files are replaced without a copy', async () => {
    for (const name of namesOf('n1')) put(name, textOf(name).slice(0, 100));
    for (const change of [
      'update',
      'renew',
      'replace-authority=1',
      'replace-authority=2',
      'retire=n2',
    ]) {
      expect((await init(`--${change}`)).errors).toBe('');
    }
    expect(existsSync(pathOf('.old-certificates'))).toBe(false);
  });

  it('a key that still waits for its certificate is copied before it is replaced', async () => {
    put('n1/n1.key', leaf.key);
    await init('--update');
    expect(textOf('.old-certificates/n1-1/n1.key')).toBe(leaf.key);
  });

  it("a user's ca.key signs, and a rotation copies it and needs no downtime", async () => {
    put('ca.pem', root.cert);
    put('ca.key', root.key);
    await init('--update');
    await init('--add-names=lb');
    expect(certificateOf('n1').checkHost('lb')).toBe('lb');
    await init('--replace-authority=1');
    expect((await init('--replace-authority=2')).errors).not.toContain('downtime');
    expect(textOf('.old-certificates/ca-1/ca.key')).toBe(root.key);
  });
});

describe('the allowed peers', () => {
  const allow = (id: string, list: string) =>
    appendFileSync(pathOf(`${id}/node.env`), `RAFT_TLS_ALLOWED_PEERS=${list}\n`);
  const listOf = (id: string) => variablesIn(pathOf(`${id}/node.env`)).RAFT_TLS_ALLOWED_PEERS;

  it.each([
    ['"n1, n2" # ours', 'n3', 'n1,n2,n3'],
    ['n*', 'n3', 'n*'],
    ['n*', 'n3.db', 'n*,n3.db'],
    ['', 'n3', 'n1,n2,n3'],
  ])('the list %j reaches the new node %s as %s', async (list, id, inherited) => {
    allow('n2', list);
    const { output } = await init(`--add=${id}=c`);
    expect(listOf(id)).toBe(inherited);
    expect(output.includes('extend the list')).toBe(list !== inherited);
  });

  it('--add names the lists to extend before the join, also that of a retiring node', async () => {
    for (const id of ['n1', 'n2']) allow(id, 'n1,n2');
    const { output } = await init('--add=n3=c', '--retire=n2');
    expect(output).toMatch(/restart.*n1: \w+=n1,n2,n3\n +n2: \w+=n1,n2,n3\n.*members add/s);
    expect(listOf('n1')).toBe('n1,n2');
  });

  it('--retire alone names the incomplete lists of the remaining nodes only', async () => {
    for (const id of ['n1', 'n2']) allow(id, 'n1,n2');
    await init('--add=n3=c');
    const { output } = await init('--retire=n2');
    expect(output.match(/n\d(?=: RAFT_TLS_ALLOWED_PEERS)/g)).toEqual(['n1']);
  });

  it('a lost node.env gets the list again', async () => {
    allow('n2', 'n1,n2');
    rmSync(pathOf('n1/node.env'));
    await init('--update');
    expect(listOf('n1')).toBe('n1,n2');
  });

  it('a folder that was prepared before --add keeps its list and its TLS files', async () => {
    mkdirSync(pathOf('n3'));
    install('n3');
    allow('n3', 'n*');
    await init('--add=n3=c');
    expect([listOf('n3'), ...namesOf('n3').map(textOf)]).toEqual(['n*', ...company]);
  });
});
