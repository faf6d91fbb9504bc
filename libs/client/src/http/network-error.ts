import { QuorateError } from '../error.js';
import { plainHttpAdvice, unknownCaAdvice } from '../failures/advice.js';
import { reasonOf } from '../failures/reason.js';

/** Codes that only occur before a request is sent. */
const neverSent = /^(EAI_AGAIN|ECONNREFUSED|ENOTFOUND|UND_ERR_CONNECT_TIMEOUT)$/;
const refusedCertificate = /CERT|^UNABLE_TO_VERIFY_LEAF_SIGNATURE$|^INVALID_(CA|PURPOSE)$/;
const unknownAuthority = /SELF_SIGNED|^UNABLE_TO_/;
const speaksNoTls = /^ERR_SSL_(WRONG_VERSION_NUMBER|PACKET_LENGTH_TOO_LONG)$/;

/**
 * Explains an error of `fetch`. Node.js names the reason in its `cause`; a browser names none.
 * @param isSent the cause may be that of a later attempt of the dispatcher, such as a refused connection
 */
export function networkError(url: string, cause: unknown, isSent = false): QuorateError {
  const { code = '', syscall, message } = reasonOf(cause);
  if (!isSent && refusedCertificate.test(code)) {
    const advice = unknownAuthority.test(code) ? ` ${unknownCaAdvice}` : '';
    const explained = `The certificate of ${url} is not trusted: ${message} (${code}).${advice}`;
    return new QuorateError('tls', explained, { url, cause });
  }
  if (!isSent && speaksNoTls.test(code)) {
    return new QuorateError('tls', `${url} does not use TLS. ${plainHttpAdvice}`, { url, cause });
  }
  const isUnsent = neverSent.test(code) || syscall === 'connect';
  const reason = /^E[A-Z_]+$/.test(code) ? code : message;
  const lookup = syscall === 'getaddrinfo' ? ' The DNS lookup of its host name has failed.' : '';
  return new QuorateError('unreachable', `No response from ${url} (${reason}).${lookup}`, {
    outcome: isUnsent && !isSent ? 'not-applied' : 'unknown',
    retryable: true,
    url,
    cause,
  });
}

export function isConnectTimeout(error: unknown): boolean {
  return reasonOf(error).code === 'UND_ERR_CONNECT_TIMEOUT';
}
