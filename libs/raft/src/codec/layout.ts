import type { Field } from './field.js';
import { MalformedMessageError } from './malformed.js';

// Builds the encoding of an object from a table of its fields. So one description serves to write and to read.

/** A field for each property except `type`. They are encoded in the order of this table. */
export type Fields<T> = { readonly [Name in Exclude<keyof T, 'type'>]: Field<T[Name]> };

/** For each type of a union: the u8 that comes first, and the fields that follow. */
export type Layouts<T extends { readonly type: string }> = {
  readonly [Type in T['type']]: {
    readonly tag: number;
    readonly fields: Fields<Extract<T, { readonly type: Type }>>;
  };
};

type Values = Record<string, unknown>;

/** @param type a property that each decoded object gets, and that takes no bytes */
export function record<T>(table: Fields<T>, type?: string): Field<T> {
  const fields = Object.entries<Field<unknown>>(table).map(([name, field]) => ({ name, field }));
  return {
    bytes: (value) => {
      let bytes = 0;
      for (const { name, field } of fields) bytes += field.bytes((value as Values)[name]);
      return bytes;
    },
    write: (buffer, offset, value) => {
      let next = offset;
      for (const { name, field } of fields) {
        next = field.write(buffer, next, (value as Values)[name]);
      }
      return next;
    },
    read: (reader) => {
      const values: Values = type === undefined ? {} : { type };
      for (const { name, field } of fields) values[name] = field.read(reader);
      return values as T;
    },
  };
}

/** @param unknownTag returns the error that reading throws for a tag without a layout */
export function union<T extends { readonly type: string }>(
  layouts: Layouts<T>,
  unknownTag = (tag: number): Error => new MalformedMessageError(`unknown message type ${tag}`),
): Field<T> {
  const byType = new Map<string, { readonly tag: number; readonly body: Field<T> }>();
  const byTag: (Field<T> | undefined)[] = [];
  for (const type of Object.keys(layouts) as T['type'][]) {
    const { tag, fields } = layouts[type];
    const body = record(fields as Fields<T>, type);
    byType.set(type, { tag, body });
    byTag[tag] = body;
  }
  const layoutOf = ({ type }: T) => {
    const layout = byType.get(type);
    if (layout === undefined) throw new TypeError(`no layout for ${type}`);
    return layout;
  };
  return {
    bytes: (value) => 1 + layoutOf(value).body.bytes(value),
    write: (buffer, offset, value) => {
      const { tag, body } = layoutOf(value);
      return body.write(buffer, buffer.writeUInt8(tag, offset), value);
    },
    read: (reader) => {
      const tag = reader.u8();
      const body = byTag[tag];
      if (body === undefined) throw unknownTag(tag);
      return body.read(reader);
    },
  };
}

/** A value that is stored as another value. */
export function mapped<T, Stored>(
  field: Field<Stored>,
  toStored: (value: T) => Stored,
  fromStored: (stored: Stored) => T,
): Field<T> {
  return {
    bytes: (value) => field.bytes(toStored(value)),
    write: (buffer, offset, value) => field.write(buffer, offset, toStored(value)),
    read: (reader) => fromStored(field.read(reader)),
  };
}

/** undefined is stored as an empty text. */
export function optionalText(text: Field<string>): Field<string | undefined> {
  return mapped(
    text,
    (value) => value ?? '',
    (stored) => stored || undefined,
  );
}

/** A new buffer with a u8, followed by the value. */
export function encodeAfter<T>(first: number, field: Field<T>, value: T): Buffer {
  const buffer = Buffer.allocUnsafe(1 + field.bytes(value));
  field.write(buffer, buffer.writeUInt8(first), value);
  return buffer;
}
