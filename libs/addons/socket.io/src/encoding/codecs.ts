/** Restores a value of one built-in type from its JSON. */
interface Codec {
  /** Returns what the value's JSON lacks, if more than its type. */
  contentOf?(value: unknown): unknown;
  restore(json: unknown, content: unknown): unknown;
}

const errorClasses = [EvalError, RangeError, ReferenceError, SyntaxError, TypeError, URIError];
const typedArrays = [
  Int8Array,
  Uint8Array,
  Uint8ClampedArray,
  Int16Array,
  Uint16Array,
  Int32Array,
  Uint32Array,
  Float32Array,
  Float64Array,
  BigInt64Array,
  BigUint64Array,
];

/** The built-in types that JSON changes and that can be restored, by their tags. */
export const codecs = new Map<string, Codec>(
  Object.entries({
    Undefined: { restore: () => undefined },
    Number: {
      contentOf: (value: number) => (value === 0 ? '-0' : String(value)),
      restore: (_: unknown, text: string) => Number(text),
    },
    Date: { restore: (text: string | null) => new Date(text ?? Number.NaN) },
    URL: { restore: (href: string) => new URL(href) },
    Set: {
      contentOf: (set: Set<unknown>) => [...set],
      restore: (_: unknown, items: unknown[]) => new Set(items),
    },
    Map: {
      contentOf: (map: Map<unknown, unknown>) => [...map],
      restore: (_: unknown, entries: [unknown, unknown][]) => new Map(entries),
    },
    RegExp: {
      contentOf: ({ source, flags }: RegExp) => [source, flags],
      restore: (_: unknown, [source, flags]: [string, string]) => new RegExp(source, flags),
    },
    Error: { contentOf: hiddenFieldsOf, restore: restoreError },
    ArrayBuffer: binary((bytes) => bytes),
    DataView: binary((bytes) => new DataView(bytes)),
    ...Object.fromEntries(typedArrays.map((View) => [View.name, binary((all) => new View(all))])),
  }),
);

/** All binary data is decoded as a Buffer, which may share its memory with other Buffers. */
function binary(view: (bytes: ArrayBuffer) => unknown): Codec {
  return { restore: (buffer: Buffer) => view(new Uint8Array(buffer).buffer) };
}

function hiddenFieldsOf(error: Error): object {
  const keys = new Set(['name', 'message', ...Object.getOwnPropertyNames(error)]);
  const hidden = [...keys.difference(new Set(Object.keys(error)))];
  return Object.fromEntries(hidden.map((key) => [key, error[key as keyof Error]]));
}

function restoreError(fields: object, hidden: Partial<Error>): Error {
  const error = new (errorClasses.find(({ name }) => name === hidden.name) ?? Error)();
  for (const [key, value] of Object.entries(hidden)) {
    Object.defineProperty(error, key, { value, writable: true, configurable: true });
  }
  return Object.defineProperties(error, Object.getOwnPropertyDescriptors(fields));
}
