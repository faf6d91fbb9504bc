import { execSync } from 'node:child_process';
import { temporaryFolder, type Program } from '@quorate/test-kit';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { endSupervisors, ownPlace, startSupervisor } from './supervisor-process.js';

describe('a supervisor with --container', () => {
  const dataDir = temporaryFolder(afterAll);
  afterAll(endSupervisors);
  let port: number;
  let supervisor: Program;
  const statusOf = (options: string) =>
    execSync(`curl -s -o /dev/null -w '%{http_code}' ${options} || true`, { encoding: 'utf8' });

  beforeAll(async () => {
    const place = await ownPlace(dataDir);
    ({ port } = place);
    // As in the image.
    const env = { HTTP_HOST: '0.0.0.0', RAFT_HOST: '0.0.0.0' };
    supervisor = startSupervisor([...place.args, '--container', '--nodes=2'], dataDir, env);
    await supervisor.printed('Ctrl-C stops everything');
  });

  it('warns that the dashboard has no authentication', () => {
    expect(supervisor.stderr).toContain('listens on 0.0.0.0 without authentication');
  });

  it("prints commands that work through the dashboard's port", () => {
    const printed = supervisor.output.match(/(?<=^ {2})curl .*/gm)!;
    for (const line of printed) expect(line).toContain(`http://localhost:${port}/nodes/n`);
    const responses = printed.map((line) => execSync(`${line} -sf`, { encoding: 'utf8' }));
    expect([responses[1], responses[4]]).toEqual(['hello', 'hello']);
  });

  // On Linux, 127.0.0.2 reaches a server that listens on all addresses, but none on 127.0.0.1.
  it.runIf(process.platform === 'linux')('exposes the dashboard, but no port of a node', () => {
    expect(statusOf(`127.0.0.2:${port}/api/supervisor`)).toBe('200');
    for (const hidden of [port + 1, port + 10]) {
      expect(() => execSync(`curl -sS 127.0.0.2:${hidden}`, { stdio: 'pipe' })).toThrow('(7)');
    }
  });

  it('accepts its own page under another published port, and rejects other origins and hosts', () => {
    const write = (host: string, origin: string) =>
      statusOf(
        `-X PUT -d 1 -H 'Host: ${host}' -H 'Origin: http://${origin}' 127.0.0.1:${port}/nodes/n1/kv/a`,
      );
    expect(write('localhost:1234', 'localhost:1234')).toMatch(/^20/);
    expect(write('localhost:1234', `localhost:${port}`)).toBe('403');
    expect(write('localhost:1234', 'other.example')).toBe('403');
    expect(write('other.example', 'other.example')).toBe('403');
  });
});
