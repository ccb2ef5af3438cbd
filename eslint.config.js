// @ts-check
/**
 * Lints Svelte components and rune modules, which oxlint cannot fully parse. The rules for all
 * other code are in oxlint.config.ts. This file is JavaScript, because ESLint needs a loader for TypeScript.
 */
import eslint from '@eslint/js'
import svelte from 'eslint-plugin-svelte'
import { defineConfig, globalIgnores } from 'eslint/config'
import globals from 'globals'
import tseslint from 'typescript-eslint'

export default defineConfig(
  globalIgnores([
    'dist/',
    'program/',
    '.cache/',
    '.svelte-check/',
    'data/',
    'coverage/',
    'test-results/',
    'vectors/',
    'public/',
    '**/*.{js,mjs,cjs}',
    '**/*.ts',
    '!**/*.svelte.ts'
  ]),
  { linterOptions: { reportUnusedDisableDirectives: 'error' } },
  eslint.configs.recommended,
  tseslint.configs.strict,
  svelte.configs.recommended,
  {
    languageOptions: {
      globals: { ...globals.browser, __APP_VERSION__: 'readonly' },
      parserOptions: { parser: tseslint.parser, extraFileExtensions: ['.svelte'], svelteFeatures: { runes: true } }
    },
    rules: {
      // `== null` is allowed because it tests for both null and undefined.
      eqeqeq: ['error', 'always', { null: 'ignore' }],
      'no-console': 'error',
      'no-eval': 'error',
      'prefer-const': 'error',
      '@typescript-eslint/consistent-type-imports': 'error',
      // With `noUncheckedIndexedAccess` on, `!` is the clearest way to use an index that has
      // already been checked.
      '@typescript-eslint/no-non-null-assertion': 'off',
      '@typescript-eslint/no-unused-vars': [
        'error',
        { argsIgnorePattern: '^_', varsIgnorePattern: '^_', caughtErrors: 'none' }
      ],
      // Each view slice is a `$state.raw` that is replaced as a whole, so its maps are deliberately
      // not reactive.
      'svelte/prefer-svelte-reactivity': 'off'
    }
  },
  {
    files: ['**/*.svelte'],
    rules: {
      // svelte-check already reports undefined names, and the generic rules misread assignments in
      // templates.
      'no-undef': 'off',
      'prefer-const': 'off',
      'svelte/prefer-const': 'error',
      'no-restricted-syntax': [
        'error',
        {
          selector: 'SvelteAwaitBlock:not([catch]) > ImportExpression',
          message: 'A failed download would replace the whole screen. Add {:catch}, or wrap the import in whenLoaded().'
        }
      ]
    }
  }
)
