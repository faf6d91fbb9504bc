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
