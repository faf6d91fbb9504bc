/** Likely mistakes in a limit. They are guesses, so the limit is set anyway. */
export function limitWarnings(prefix: string, size: number | string): string[] {
  return [
    prefix.includes('*') && 'matches a literal *, because a prefix is not a pattern. Omit the *.',
    prefix !== prefix.trim() && 'matches only keys with the same whitespace. Trim the prefix.',
    /^\s*[1-9]\d{0,2}\s*$/.test(`${size}`) &&
      `is only ${size} bytes. Add a unit, as in ${size}MiB.`,
  ].flatMap((problem) => (problem ? `The limit on '${prefix}' ${problem}` : []));
}
