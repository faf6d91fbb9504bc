import { fc, test } from '@quorate/test-kit/properties';
import { describe, expect, it } from 'vitest';
import * as browser from './platform.browser.js';
import * as node from './platform.js';

describe('the functions for a browser return the same as those of Node.js', () => {
  test.prop([fc.uint8Array({ maxLength: 300 }), fc.nat()])('checksums', (bytes, before) => {
    expect(browser.crc32(bytes, before)).toBe(node.crc32(bytes, before));
    expect(browser.sha256(bytes)).toEqual(node.sha256(bytes));
  });

  test.prop([fc.jsonValue(), fc.jsonValue()])('comparison', (one, other) => {
    expect(browser.isDeepStrictEqual(one, other)).toBe(node.isDeepStrictEqual(one, other));
    expect(browser.isDeepStrictEqual(one, structuredClone(one))).toBe(true);
  });

  it.each(['/volume/log/1.log', '/volume', 'file', 'folder/file'])(
    'parts of the path %s',
    (path) => {
      expect(browser.dirname(path)).toBe(node.dirname(path));
      expect(browser.basename(path)).toBe(node.basename(path));
      expect(browser.join(path, 'a', 'b')).toBe(node.join(path, 'a', 'b'));
    },
  );

  it('random ids', () => {
    const form = /^[\da-f]{8}-[\da-f]{4}-4[\da-f]{3}-[89ab][\da-f]{3}-[\da-f]{12}$/;
    expect(browser.randomUUID()).toMatch(form);
    expect(node.randomUUID()).toMatch(form);
  });
});
