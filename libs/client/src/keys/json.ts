import { isObject, tagOf } from '../arguments/check-options.js';
import { warn, warnOnce, warnOrReject } from '../arguments/warn-once.js';
import { QuorateError } from '../error.js';
import { awaitAdvice } from '../failures/advice.js';

export function jsonOf(value: unknown, strict: boolean): string {
  let json: string | undefined;
  try {
    json = JSON.stringify(value) as string | undefined;
  } catch (cause) {
    throw new QuorateError(
      'invalid-argument',
      `The value cannot be serialized as JSON: ${String(cause)}`,
      {
        cause,
      },
    );
  }
  const isLost = json === '{}' && /^(Map|Promise|Set)$/.test(tagOf(value));
  if (json === undefined || isLost) {
    const message = `A value of type ${tagOf(value)} cannot be serialized as JSON.`;
    throw new QuorateError('invalid-argument', message + awaitAdvice(value));
  }
  // A replacer is slow, so it runs only if the content of an object may be missing.
  if (json.includes('{}')) reportLostContent(value, strict);
  warnOfJsonChanges(value);
  return json;
}

/** JSON writes `{}` for an object whose content is not in its fields, such as a Map or an Error. The application may not need that part. */
function reportLostContent(whole: unknown, strict: boolean): void {
  let hasWarned = false;
  JSON.stringify(whole, (field, value: unknown) => {
    const type = tagOf(value);
    if (hasWarned || type === 'Object' || !isObject(value) || ArrayBuffer.isView(value)) {
      return value;
    }
    if (JSON.stringify(value) !== '{}') return value;
    hasWarned = true;
    warnOrReject(
      strict,
      `JSON stores the ${type} in ${placeOf(field)} as {}.${awaitAdvice(value) || ' To keep its content, convert it to an object, a list or text.'}`,
      'The rest of the value is stored.',
    );
    return value;
  });
}

/** Warns of what JSON changes without leaving a `{}`. Never throws. Call it only for a value that `JSON.stringify` has accepted. */
export function warnOfJsonChanges(value: unknown): void {
  try {
    visit(value, '');
  } catch {
    // A getter may fail when it is read again, which is no reason to fail the write.
  }
}

/** An object with its own `toJSON` decides what it stores, and may be circular. */
function visit(value: unknown, field: string | number): void {
  if (typeof value === 'number' && !Number.isFinite(value)) {
    warnOfChange(String(Math.abs(value)), field, 'as null. Use a finite number');
  }
  if (typeof value !== 'object' || value === null) return;
  if (typeof (value as Date).toJSON === 'function') {
    if (value instanceof Date && Number.isNaN(value.getTime())) {
      warnOfChange('an invalid Date', field, 'as null. Check what the Date was created from');
    }
  } else if (Array.isArray(value)) {
    for (let i = 0; i < value.length; i++) visit(value[i], i);
  } else {
    const errorFields = value instanceof Error && Object.keys(value);
    // An Error without any field is stored as `{}`, which has its own warning.
    if (errorFields && errorFields.length > 0 && !errorFields.includes('message')) {
      warnOfChange('an Error', field, 'without its message. Store error.message yourself');
    }
    // Each write runs this loop, which is faster than one with `Object.keys` or `Object.hasOwn`.
    for (const name in value) {
      if (Object.prototype.hasOwnProperty.call(value, name)) visit(value[name as never], name);
    }
  }
}

/** Warns once for each kind of change, because a value may have thousands of such fields. */
function warnOfChange(kind: string, field: string | number, result: string): void {
  warnOnce(kind, () => warn(`JSON stores ${kind} in ${placeOf(field)} ${result}.`));
}

const placeOf = (field: string | number) => (field === '' ? 'the value' : `the field '${field}'`);
