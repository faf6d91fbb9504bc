// What `npm test` and `npm run test:all` share.
export const nx = 'npx nx run-many --output-style=static-failures-only';
// To build again would replace files that running tests use.
export const withoutBuild = `${nx} --exclude-task-dependencies`;

export const reports = [
  {
    folder: 'test-results/e2e',
    repeat: ({ file }) => `npx playwright test --config e2e ${file}`,
  },
  {
    // nx.json names each report after the folder of its project.
    folder: 'test-results/unit',
    repeat: ({ report, file }) => `npx vitest run --root ${report} ${file}`,
  },
];
