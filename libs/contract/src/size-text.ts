const units = ['bytes', 'KiB', 'MiB', 'GiB', 'TiB'];

/** A size for messages, for example `1.5 MiB`. */
export function sizeText(bytes: number): string {
  if (bytes === 1) return '1 byte';
  const power = Math.max(
    0,
    units.findLastIndex((_, i) => bytes >= 1024 ** i),
  );
  return `${Number((bytes / 1024 ** power).toFixed(1))} ${units[power]}`;
}

const sizePattern = /^(\d+(?:\.\d+)?)\s*(?:([kmgt])(i?b?)|b|bytes)?$/;

/**
 * The bytes of a size such as `512MiB`; null for any other text. `MB` is a power of 1000. `MiB`, `Mi` and, as in Docker and
 * systemd, `M` are powers of 1024.
 */
export function parseSize(text: string): number | null {
  const [, number, prefix = ' ', rest] = sizePattern.exec(text.toLowerCase()) ?? [];
  if (number === undefined) return null;
  return Math.round(Number(number) * (rest === 'b' ? 1000 : 1024) ** ' kmgt'.indexOf(prefix));
}
