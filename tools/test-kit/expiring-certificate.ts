import { execFileSync } from 'node:child_process';
import { mkdtempSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

const settings = `[old]
database=index
serial=serial
new_certs_dir=.
policy=names
[names]
commonName=supplied
`;

/** Writes a self-signed certificate of a year ago that has `days` left. Before OpenSSL 3.4, only `ca` can backdate one. */
export function expiringCertificate(dir: string, name: string, days: number) {
  const cwd = mkdtempSync(join(dir, 'expiring-'));
  writeFileSync(join(cwd, 'settings'), settings);
  writeFileSync(join(cwd, 'index'), '');
  const start = `${new Date().getUTCFullYear() - 1}0101000000Z`;
  for (const command of [
    `req -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=${name} -keyout key -out request`,
    `ca -config settings -name old -batch -notext -selfsign -rand_serial -md sha256 -startdate ${start} -days ${days} -keyfile key -in request -out cert`,
  ]) {
    execFileSync('openssl', command.split(' '), { cwd, stdio: 'pipe' });
  }
  return { cert: join(cwd, 'cert'), key: join(cwd, 'key') };
}
