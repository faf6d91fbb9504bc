import {
  type ErrorCode,
  errorKinds,
  maxLeaseKeys,
  maxLeaseLocks,
  maxLeases,
  maxLockRequests,
  maxLockWaiters,
  maxPrefixLimits,
  maxTxnReadBytes,
  prefixAdvice,
  quotaAdvice,
  type QuotaExceededBody,
  sizeText,
} from '@quorate/contract';
import { errorBody, HttpError } from '@quorate/http';
import type { ClusterQuota, Refusal } from '@quorate/kv';

/** The HTTP response for a command that the store has refused. */
export function refusalError(
  { refused, subject, quota }: Refusal,
  present?: ClusterQuota,
): HttpError {
  switch (refused) {
    case 'lease-not-found':
      return error(refused, `The lease ${subject} has ended, or never existed`, 'Get a new one');
    case 'lock-lost':
      return error(
        refused,
        `The lock '${subject}' is not held with this token`,
        'Stop the work that needs it',
      );
    case 'lock-held':
      return error(refused, `The lock '${subject}' has another holder`, 'To wait, omit waitMs=0');
    case 'request-ended':
      return error(
        refused,
        `This request for the lock '${subject}', or a later one of its lease, has ended`,
        'To try again, use a higher request number',
      );
    case 'not-a-number':
      return error(
        refused,
        `The value of '${subject}', or the sum, is not a whole number within ±${Number.MAX_SAFE_INTEGER}`,
        'Set the key to such a number',
      );
    case 'read-too-large':
      return error(
        refused,
        `The transaction reads more than ${maxTxnReadBytes} bytes`,
        'Read the keys before it, and make their indexes its conditions',
      );
    case 'quota-exceeded': {
      const { used = 0, limit: allowed = 0, added = 0 } = quota ?? {};
      const use = `uses ${sizeText(used)} of ${sizeText(allowed)}, and this write needs ${sizeText(added)} more`;
      const again = 'Then send the write again, with a new idempotency key if it had one';
      if (subject !== '') {
        const reason = `This write would exceed the limit of '${subject}': the prefix ${use}`;
        return error(refused, reason, `${prefixAdvice(subject)} ${again}`, { prefix: subject });
      }
      // A kept result can be older than the present quota.
      const cause = present?.bytes === allowed ? present.cause : undefined;
      return error(
        refused,
        `The store is full: it ${use}`,
        `Remove keys to free space. ${quotaAdvice(cause)} ${again}`,
      );
    }
    case 'too-many-leases':
      return limit(`The cluster has ${maxLeases} leases`, 'Revoke some, or share one');
    case 'too-many-lease-keys':
      return limit(`The lease ${subject} has ${maxLeaseKeys} keys`, 'Use another lease');
    case 'too-many-lease-locks':
      return limit(`The lease ${subject} holds or awaits ${maxLeaseLocks} locks`, 'Release some');
    case 'too-many-waiters':
      return limit(`The lock '${subject}' has ${maxLockWaiters} waiters`, 'Try again later');
    case 'too-many-lock-requests':
      return limit(`The locks have ${maxLockRequests} holders and waiters`, 'Release some');
    case 'too-many-limits':
      return limit(`Operators have limited ${maxPrefixLimits} prefixes`, 'Remove a limit first');
  }
}

function error(
  code: ErrorCode & (Refusal['refused'] | 'limit-reached'),
  reason: string,
  advice: string,
  fields?: Pick<QuotaExceededBody, 'prefix'>,
): HttpError {
  const body = errorBody(code, `${reason}. Nothing was changed. ${advice}.`);
  return new HttpError(errorKinds[code].status, { ...body, ...fields });
}

function limit(reason: string, advice: string): HttpError {
  return error('limit-reached', `${reason}, which is the limit`, advice);
}
