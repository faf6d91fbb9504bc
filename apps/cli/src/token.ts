import { statSync } from 'node:fs';
import type { NodeOptions } from '@quorate/client';
import { clientToken, meantPath } from '@quorate/http';

/**
 * The token of `--token-file` or `QUORATE_TOKEN`. A file is read again after a refusal, so a command outlasts a rotation.
 * @throws Error that says what to change
 */
export function tokenIn(file: string | undefined): NodeOptions['token'] {
  const unused = [clientToken(file)];
  // A pipe can be read only once.
  if (file === undefined || !statSync(meantPath(file)).isFile()) return unused[0];
  return () => unused.pop() ?? clientToken(file);
}
