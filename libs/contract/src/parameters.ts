import { z } from 'zod';
import { unknownParameter } from './unknown-parameter.js';

// Schemas for parameters, which arrive as text. Each of their messages is a whole sentence that names the parameter.

/** The parameters of a route. Ignoring unknown ones would mislead: `PUT /kv/a?ttl=60` would store the key for ever. */
export function parameters<Shape extends z.ZodRawShape>(own: Shape) {
  const shape = {
    ...own,
    _: text().exactOptional().describe('Has no effect. Change it to get past a cache.'),
  };
  return z.strictObject(shape, {
    error: (issue) =>
      issue.code === 'unrecognized_keys'
        ? unknownParameter(issue.keys[0] ?? '', Object.keys(shape))
        : undefined,
  });
}

/** @param fault completes the message for a value that fails a check, for example `is empty` */
export function text(fault = 'is not text') {
  return z.string(refusal(fault));
}

/** A text that can be given several times. */
export function repeatable() {
  return z.preprocess((given) => [given].flat(), z.array(text())).default([]);
}

export function oneOf<const Values extends readonly string[]>(values: Values) {
  return z.enum(values, refusal(`is not one of ${values.join(', ')}`));
}

export function trueOrFalse() {
  return z.preprocess(
    (given) => (given === 'true' || given === 'false' ? given === 'true' : given),
    z.boolean(refusal('is neither true nor false')),
  );
}

export function wholeNumber(min: number, max = Number.MAX_SAFE_INTEGER) {
  const range = max === Number.MAX_SAFE_INTEGER ? `of at least ${min}` : `from ${min} to ${max}`;
  return z.preprocess(
    (given) => (typeof given === 'string' && /^\d{1,16}$/.test(given) ? Number(given) : given),
    z
      .int(refusal(`is not a whole number ${range}`))
      .min(min)
      .max(max),
  );
}

function refusal(fault: string): { error: z.core.$ZodErrorMap } {
  return {
    error: ({ input, path }) => {
      const name = String(path?.[0]);
      if (typeof input === 'string' || typeof input === 'number') {
        return `${name}='${String(input).slice(0, 100)}' ${fault}.`;
      }
      if (input === undefined) return `The parameter '${name}' is missing.`;
      if (input === null) return `The parameter '${name}' is not percent-encoded UTF-8.`;
      return `The parameter '${name}' is given twice.`;
    },
  };
}
