import { RaftError } from '../errors.js';

export function notAnAddress(address: string): RaftError {
  return failure('invalid-argument', `"${address}" is not an address: use host:port`);
}

export function notListening(): RaftError {
  return failure('invalid-argument', 'the transport is not listening yet: call listen first');
}

export function alreadyListening(): RaftError {
  return failure(
    'invalid-argument',
    'the transport is already listening: create one transport for each node',
  );
}

export function transportClosed(): RaftError {
  return failure('stopped', 'the transport is closed');
}

/** @param where the address and the reason: `host:port: reason` */
export function unreachable(where: string): RaftError {
  return new RaftError('peer-unreachable', `no node responds at ${where}`, {
    outcome: 'not-applied',
    retryable: true,
  });
}

/** @param where the address and the reason: `host:port: reason` */
export function noNode(where: string): RaftError {
  return failure('peer-mismatch', `no compatible Raft node responds there: ${where}`);
}

export function refusedBy(address: string, reason: string): RaftError {
  return failure('peer-mismatch', `the node at ${address} rejected the connection: ${reason}`);
}

export function failure(
  code: 'invalid-argument' | 'stopped' | 'peer-mismatch',
  message: string,
  cause?: unknown,
): RaftError {
  return new RaftError(code, message, { outcome: 'not-applied', retryable: false, cause });
}
