import js from '@eslint/js';
import globals from 'globals';
import svelte from 'eslint-plugin-svelte';
import svelteParser from 'svelte-eslint-parser';
import ts from 'typescript-eslint';

/** The same rules for plain modules are in .oxlintrc.json. */
const allowedImports = (...patterns) => ({
  'no-restricted-imports': [
    'error',
    {
      patterns: [
        {
          group: ['@quorate/*', '!@quorate/client', '!@quorate/contract'],
          message: 'the dashboard knows only the contract and the client',
        },
        ...patterns,
      ],
    },
  ],
});

const insideOfFeatures = 'other features may use only the files directly in this folder';
const frame = 'app/ puts the features together, so they do not import it';

// Svelte components, without type information, and what only eslint-plugin-svelte knows of the modules
// beside them. Oxlint checks everything else (.oxlintrc.json).
export default ts.config(
  { ignores: ['**/dist/', '**/coverage/', '**/.svelte-check/'] },
  ...svelte.configs.recommended,
  {
    files: ['**/*.svelte.ts'],
    languageOptions: { parser: ts.parser },
  },
  {
    files: ['**/*.svelte'],
    extends: [js.configs.recommended, ts.configs.strict, ts.configs.stylistic],
    languageOptions: {
      globals: globals.browser,
      parser: svelteParser,
      parserOptions: { parser: ts.parser },
    },
    rules: {
      curly: ['error', 'multi-line'],
      eqeqeq: 'error',
      ...allowedImports(),
      '@typescript-eslint/no-unused-vars': ['error', { argsIgnorePattern: '^_' }],
      '@typescript-eslint/consistent-type-definitions': 'off',
    },
  },
  {
    files: ['src/{actions,api,history,state,ui}/**/*.svelte'],
    rules: allowedImports({
      regex: '/(app|features)/',
      message: 'shared folders import no feature',
    }),
  },
  {
    files: ['src/features/*/*.svelte'],
    rules: allowedImports(
      { regex: '^\\.\\./\\w+/\\w+/', message: insideOfFeatures },
      { regex: '^\\.\\./\\.\\./app/', message: frame },
    ),
  },
  {
    files: ['src/features/*/*/*.svelte'],
    rules: allowedImports(
      { regex: '^\\.\\./\\.\\./\\w+/\\w+/', message: insideOfFeatures },
      { regex: '^\\.\\./\\.\\./\\.\\./app/', message: frame },
    ),
  },
);
