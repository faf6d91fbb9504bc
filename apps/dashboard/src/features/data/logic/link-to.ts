import { href } from '../../../state/route.js';

/** The address of a key or folder. It keeps the read settings, and closes the storage dialog. */
export function linkTo(
  target: { readonly key: string } | { readonly prefix: string },
  { key: _key, show: _show, ...others }: Readonly<Record<string, string>>,
): string {
  return href('data', null, { ...others, ...target });
}
