// Builds the node and runs it. `nx serve node` restarts this program when a source file changes.
// `nx watch` would need Nx's daemon, which is disabled in containers, and outlives the command.
import { run } from './lib/child.mjs';
import { runTool } from './lib/workspace.mjs';

await runTool(async () => {
  // Unlike `nx build`, `run-many` hides the list of files that the bundler prints.
  const build = ['run-many', '-t', 'build', '-p', 'node', '--output-style=static-failures-only'];
  const code = await run('nx', build, { env: { NX_DAEMON: 'false' } });
  if (code !== 0) return code;
  return run(process.execPath, ['apps/node/dist/main.js', ...process.argv.slice(2)]);
});
