import {
  closestTtl,
  decodeValue,
  encodeValue,
  maxKeyBytes,
  maxValueBytes,
} from '@quorate/client/internals';
import { z } from 'zod';

// The schemas of one key with its value, for each format that can be imported. Each error message is shown after the name of its field.

export type Fields = Readonly<Record<string, unknown>>;

const Text = z
  .string({
    error: ({ input }) =>
      input === undefined ? 'is missing' : 'must be a string in double quotes',
  })
  .refine((text) => text.isWellFormed(), 'has half of a surrogate pair, which UTF-8 cannot store');
const Utf8 = Text.transform((text) => decodeValue(text));
const Base64 = Text.pipe(z.base64('is not base64')).transform((text) =>
  decodeValue(text, 'base64'),
);

const keyIn = (bytes: z.ZodType<Uint8Array>) =>
  bytes
    .refine(
      ({ length }) => length > 0 && length <= maxKeyBytes,
      `must have 1 to ${maxKeyBytes} bytes`,
    )
    .transform(encodeValue)
    .refine(({ encoding }) => encoding === 'utf8', 'is not text in UTF-8')
    .transform(({ value }) => value);
const valueIn = (bytes: z.ZodType<Uint8Array>) =>
  bytes.refine(({ length }) => length <= maxValueBytes, `has more than ${maxValueBytes} bytes`);

/** The time left can be 0 just before a key expires. */
const TimeLeft = z
  .int('must be a whole number of milliseconds')
  .min(0, 'must not be negative')
  .transform(closestTtl);

const ignored = z.unknown().optional();
const ownFields = {
  key: keyIn(Utf8),
  ttlMs: TimeLeft.optional(),
  lease: ignored,
  index: ignored,
  createdIndex: ignored,
  version: ignored,
};

/** A line of `export` or `list --json`. Other fields are refused, because one may be a misspelled `encoding`. */
export const OwnRecord = z.discriminatedUnion(
  'encoding',
  [
    z.strictObject({ ...ownFields, encoding: z.literal('utf8').optional(), value: valueIn(Utf8) }),
    z.strictObject({ ...ownFields, encoding: z.literal('base64'), value: valueIn(Base64) }),
  ],
  'must be "utf8" or "base64"',
);

export const ConsulRecord = z.object({ key: keyIn(Utf8), value: valueIn(Base64) });

/** An entry in the answer to Consul's `GET /v1/kv`, where an empty value is null. */
export const ConsulAnswerRecord = z
  .object({ Key: keyIn(Utf8), Value: valueIn(Base64).nullable() })
  .transform(({ Key, Value }) => ({ key: Key, value: Value ?? new Uint8Array() }));

/** etcd leaves an empty value out. */
export const EtcdRecord = z.object({ key: keyIn(Base64), value: valueIn(Base64).prefault('') });
