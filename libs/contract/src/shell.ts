// Commands in messages are written for PowerShell on Windows, and for a POSIX shell everywhere else.

/** False in a browser. */
export function isWindows(): boolean {
  return (globalThis as { process?: { platform?: string } }).process?.platform === 'win32';
}

/** Quotes the text, where necessary, as one word of a shell command. */
export function shellWord(text: string): string {
  if (!isWindows()) return posixWord(text);
  return /^[a-z.][\w./:\\-]*$/i.test(text) ? text : powerShellString(text);
}

/** Like `shellWord`, but for a POSIX shell on every platform. */
export function posixWord(text: string): string {
  return /^[\w./:@,-]+$/.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`;
}

/** PowerShell also ends a string at a typographic single quote. */
export function powerShellString(text: string): string {
  return `'${text.replaceAll(/['\u2018-\u201b]/g, '$&$&')}'`;
}

/** The same JSON for standard output. PowerShell decodes a program's output with a legacy code page, which only ASCII survives. */
export function shellSafeJson(json: string): string {
  if (!isWindows()) return json;
  return json.replaceAll(
    /[\u0080-\uffff]/g,
    (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
}

/** In Windows PowerShell, `curl` is an alias of Invoke-WebRequest, which has other options. */
export function curlProgram(): string {
  return isWindows() ? 'curl.exe' : 'curl';
}

/** A command line that runs `command` with these environment variables. */
export function withVariables(
  variables: Readonly<Record<string, string>>,
  command: string,
  isPowerShell = isWindows(),
): string {
  const assignments = Object.entries(variables).map(([name, value]) =>
    isPowerShell ? `$env:${name}=${powerShellString(value)};` : `${name}=${posixWord(value)}`,
  );
  return [...assignments, command].join(' ');
}
