import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

/** A root CA, in `ca.pem`, with two intermediates: `intermediate` for the cluster, and `web` for other services. */
export class CompanyCa {
  constructor(readonly dir: string) {
    const extension = 'basicConstraints=CA:TRUE';
    this.#sign('ca', '-signkey ca.key', extension);
    for (const name of ['intermediate', 'web']) this.#sign(name, signer('ca'), extension);
  }

  /** Writes `ID.key` and `ID.pem`. The chain's certificates share a line, as those from Vault do after `cat`. */
  issue(id: string, by: 'intermediate' | 'web'): void {
    this.#sign(id, signer(by), `subjectAltName=DNS:${id}`);
    const chain = [id, by].map((name) => readFileSync(join(this.dir, `${name}.pem`), 'utf8'));
    writeFileSync(join(this.dir, `${id}.pem`), chain.map((pem) => pem.trim()).join(''));
  }

  run(script: string): void {
    execFileSync('sh', ['-ec', script], { cwd: this.dir, stdio: 'pipe' });
  }

  #sign(name: string, by: string, extension: string): void {
    this.run(`
      echo ${extension} > extension
      openssl req -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=${name} -keyout ${name}.key -out request
      openssl x509 -req -in request ${by} -days 365 -extfile extension -out ${name}.pem`);
  }
}

const signer = (name: string) => `-CA ${name}.pem -CAkey ${name}.key -CAcreateserial`;
