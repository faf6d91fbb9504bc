// This file is JavaScript without imports, so that `npm start -- --help` can load it before anything is installed.

/** The options of the supervisor, in the form that `parseArgs` takes. `quorate start` offers the same options. */
export const optionList = /** @type {const} */ ({
  nodes: {
    type: 'string',
    value: '<n>',
    text: 'number of nodes (3 for a new cluster). If the data directory has fewer, new nodes are added and joined to the cluster.',
  },
  fresh: { type: 'boolean', text: 'delete all data and start a new cluster' },
  port: { type: 'string', value: '<n>', text: 'port of the dashboard and its API (8080)' },
  'http-port': {
    type: 'string',
    value: '<n>',
    text: 'HTTP port of n1; n2 uses the next one, and so on (8000)',
  },
  'raft-port': {
    type: 'string',
    value: '<n>',
    text: 'peer port of n1; n2 uses the next one, and so on (9000)',
  },
  'data-dir': { type: 'string', value: '<dir>', text: 'data directory (.quorate)' },
  container: {
    type: 'boolean',
    text: 'run in a container: the dashboard listens on all addresses, and the default data directory is /data. Without tokens, anyone can use the dashboard, so publish its port on 127.0.0.1 only',
  },
  connect: {
    type: 'string',
    value: '<url>',
    text: 'serve the dashboard for an existing cluster, and start no nodes. One node URL is enough, for example http://n1:8000',
  },
  host: {
    type: 'string',
    value: '<address>',
    text: 'with --connect or --container: IP address on which the dashboard listens (127.0.0.1, or 0.0.0.0 with --container). With --connect, a network address requires nodes with tokens, or QUORATE_INSECURE=on',
  },
  'token-file': {
    type: 'string',
    value: '<f>',
    text: "file with the access token, if the nodes require one; or set QUORATE_TOKEN. A browser that opens the printed login link gets this token's permissions",
  },
  help: { type: 'boolean', short: 'h', text: 'show this help' },
});

/** The same options as a help shows them, for example with the flags `--port <n>`. */
export const describedOptions = Object.entries(optionList).map(([name, option]) => ({
  name,
  flags: 'value' in option ? `--${name} ${option.value}` : `--${name}`,
  text: option.text,
}));

const optionLines = describedOptions.map(({ flags, text }) => {
  const wrapped = text.replace(/(.{1,67})(?: |$)/g, `$1\n${' '.repeat(21)}`).trimEnd();
  return `  ${flags.padEnd(19)}${wrapped}`;
});

export const helpText = `Quorate: a local cluster of real node processes, and its dashboard.

Usage: npm start -- [options], or quorate start [options]

${optionLines.join('\n')}

Nodes keep their data and their ports between starts. Ctrl-C stops everything.
The nodes also read LOG_LEVEL and LOG_FORMAT. The dashboard works through an SSH tunnel
(ssh -L 8080:127.0.0.1:8080 host, then http://localhost:8080). To open it under a host name,
put that name into QUORATE_ALLOWED_HOSTS. Behind a reverse proxy, also set
QUORATE_ALLOWED_ORIGINS to the dashboard's origin, for example https://ops.example.
`;
