/**
 * Lint rules for scripts and modules. oxlint cannot fully parse Svelte components, so their rules
 * are in eslint.config.js.
 */
import { join } from 'node:path'
import globals from 'globals'
import { defineConfig } from 'oxlint'

/**
 * Code that must be deterministic on every machine and in replays. It receives time, randomness and
 * I/O as inputs.
 */
const PURE = [
  'src/core/**/*.ts',
  'src/agent/**/*.ts',
  'src/node/**/*.ts',
  'src/classHost/**/*.ts',
  'src/shared/classroom/{hall,halves,readiness}.ts',
  'src/sim/**/*.ts',
  'src/workbench/**/*.ts'
]
/**
 * Files that are exempt from the lint rules for deterministic code. They are the tests, the
 * simulator's command-line entry points (which measure wall time and print), and the shim that
 * defines a global for the codec library.
 */
const PURITY_EXCEPTIONS = [
  '**/*.test.ts',
  'src/sim/cli/main.ts',
  'src/sim/cli/fuzz.ts',
  'src/core/encoding/bufferShim.ts'
]
const COMMAND_LINE = [
  'docs/examples/**',
  'scripts/**',
  'model/**',
  'bench/**/*.ts',
  'server/**',
  'src/sim/cli/main.ts',
  'src/sim/cli/fuzz.ts',
  'e2e/**/*.ts',
  '*.js',
  '*.cjs',
  '*.config.ts'
]

const builtin = new Set(Object.keys(globals.builtin))
const environment = [globals.browser, globals.worker, globals.serviceworker, globals.node].flatMap(names =>
  Object.keys(names)
)
/**
 * Every host-provided global, plus the built-in globals that depend on the machine or its locale.
 */
const impureGlobals = [
  ...new Set([
    ...environment.filter(name => !builtin.has(name)),
    'Date',
    'Intl',
    'globalThis',
    'WeakRef',
    'FinalizationRegistry',
    'Atomics',
    'SharedArrayBuffer'
  ])
]

/**
 * JavaScript engines may round these functions differently in the last bit, which would fork the
 * chain.
 */
const unportableMath =
  'acos acosh asin asinh atan atan2 atanh cbrt cos cosh exp expm1 fround hypot log log10 log1p log2 pow sin sinh sqrt tan tanh'.split(
    ' '
  )
const localeMethods = [
  'localeCompare',
  'toLocaleString',
  'toLocaleLowerCase',
  'toLocaleUpperCase',
  'toLocaleDateString',
  'toLocaleTimeString'
]

const asErrors = (plugin: string, names: string): Record<string, 'error'> =>
  Object.fromEntries(names.split(/\s+/).map(name => [`${plugin}${name}`, 'error']))

/** ESLint's recommended rules, except those that TypeScript already checks. */
const recommended = asErrors(
  'eslint/',
  `for-direction no-async-promise-executor no-case-declarations no-compare-neg-zero no-cond-assign no-constant-binary-expression no-control-regex no-debugger
   no-delete-var no-dupe-else-if no-duplicate-case no-empty no-empty-character-class no-empty-pattern no-empty-static-block no-ex-assign no-extra-boolean-cast
   no-fallthrough no-global-assign no-invalid-regexp no-irregular-whitespace no-loss-of-precision no-misleading-character-class no-nonoctal-decimal-escape
   no-prototype-builtins no-regex-spaces no-self-assign no-shadow-restricted-names no-sparse-arrays no-unassigned-vars no-unexpected-multiline no-unsafe-finally
   no-unsafe-optional-chaining no-unused-labels no-unused-private-class-members no-useless-assignment no-useless-backreference no-useless-catch no-useless-escape
   preserve-caught-error require-yield use-isnan valid-typeof
   no-array-constructor no-unused-expressions no-useless-constructor`
)

/** Rules for plain JavaScript files. `tsc` reports the same errors in TypeScript files. */
const untyped = asErrors(
  'eslint/',
  `constructor-super getter-return no-class-assign no-const-assign no-dupe-class-members no-dupe-keys no-func-assign no-import-assign no-new-native-nonconstructor
   no-obj-calls no-redeclare no-setter-return no-this-before-super no-undef no-unreachable no-unsafe-negation no-with`
)

/** The strict rules of typescript-eslint that need no type information. */
const strict = asErrors(
  'typescript/',
  `ban-ts-comment no-duplicate-enum-values no-dynamic-delete no-empty-object-type no-explicit-any no-extra-non-null-assertion no-extraneous-class
   no-invalid-void-type no-misused-new no-namespace no-non-null-asserted-nullish-coalescing no-non-null-asserted-optional-chain no-require-imports no-this-alias
   no-unnecessary-type-constraint no-unsafe-declaration-merging no-unsafe-function-type no-wrapper-object-types prefer-as-const prefer-literal-enum-member
   prefer-namespace-keyword triple-slash-reference unified-signatures`
)

/** Rules that need type information, and so run only with `--type-aware`. */
const typed = asErrors(
  'typescript/',
  `await-thenable no-array-delete no-base-to-string no-deprecated no-duplicate-type-constituents no-floating-promises no-for-in-array no-implied-eval
   no-meaningless-void-operator no-misused-promises no-misused-spread no-mixed-enums no-unnecessary-boolean-literal-compare no-unnecessary-condition
   no-unnecessary-template-expression no-unnecessary-type-arguments no-unnecessary-type-assertion no-unnecessary-type-conversion no-unnecessary-type-parameters
   no-unsafe-argument no-unsafe-assignment no-unsafe-call no-unsafe-enum-assignment no-unsafe-enum-comparison no-unsafe-member-access no-unsafe-return
   no-unsafe-unary-minus no-useless-default-assignment only-throw-error prefer-promise-reject-errors prefer-reduce-type-parameter prefer-return-this-type
   related-getter-setter-pairs unbound-method use-unknown-in-catch-callback-variable`
)

/** Svelte modules that must not be imported. */
const SVELTE = {
  regex: '^svelte/(internal|store)',
  message: 'Do not import Svelte internals or stores. Use runes instead.'
}
const INSPECT = { name: '$inspect', message: '$inspect is for debugging. Remove it before you commit.' }
const PROCESS_GLOBALS = ['process', 'console', 'globalThis', 'global']
const ASK_THE_HOST = 'A room knows nothing of the process or the port. Add what it needs to RoomHost.'

export default defineConfig({
  plugins: ['typescript', 'import'],
  categories: { correctness: 'off' },
  env: { builtin: true },
  options: { reportUnusedDisableDirectives: 'error' },
  jsPlugins: [join(import.meta.dirname, 'scripts/test/synchronousLintRule.ts')],
  ignorePatterns: [
    'dist',
    'program',
    '.cache',
    '.svelte-check',
    '/data',
    'coverage',
    'test-results',
    'vectors',
    'public',
    '**/*.svelte'
  ],
  rules: {
    ...recommended,
    ...strict,
    ...typed,
    'eslint/no-constant-condition': ['error', { checkLoops: 'allExceptWhileTrue' }],
    // `== null` is allowed because it tests for both null and undefined.
    'eslint/eqeqeq': ['error', 'always', { null: 'ignore' }],
    'eslint/no-console': 'error',
    'eslint/no-eval': 'error',
    'eslint/no-restricted-globals': ['error', INSPECT],
    'eslint/no-restricted-imports': ['error', { patterns: [SVELTE] }],
    'eslint/no-unused-vars': ['error', { argsIgnorePattern: '^_', varsIgnorePattern: '^_', caughtErrors: 'none' }],
    'eslint/no-var': 'error',
    'eslint/prefer-const': 'error',
    'eslint/prefer-rest-params': 'error',
    'eslint/prefer-spread': 'error',
    // Node finds a file only by its full name, although Vite and tsc would guess the extension.
    'import/extensions': ['error', 'always', { ignorePackages: true, checkTypeImports: true }],
    'typescript/consistent-type-imports': 'error',
    'typescript/restrict-plus-operands': [
      'error',
      { allowAny: false, allowBoolean: false, allowNullish: false, allowNumberAndString: false, allowRegExp: false }
    ],
    // Numbers and booleans convert to text predictably, so templates may contain them.
    'typescript/restrict-template-expressions': ['error', { allowNumber: true, allowBoolean: true }],
    'typescript/return-await': ['error', 'error-handling-correctness-only']
  },
  overrides: [
    { files: ['**/*.{js,mjs,cjs}'], env: { node: true }, rules: untyped },
    { files: ['**/*.cjs'], rules: { 'typescript/no-require-imports': 'off' } },
    {
      // Without a comparator, `sort` orders numbers as strings.
      files: ['src/core/**', 'src/agent/**', 'src/node/**', 'src/classHost/**', 'src/sim/**'],
      rules: { 'typescript/require-array-sort-compare': ['error', { ignoreStringArrays: true }] }
    },
    {
      files: PURE,
      excludeFiles: PURITY_EXCEPTIONS,
      rules: {
        'eslint/no-restricted-globals': [
          'error',
          INSPECT,
          ...impureGlobals.map(name => ({
            name,
            message: 'Pure code must not use this global. Take the value as an input, or request it with an effect.'
          }))
        ],
        'eslint/no-restricted-properties': [
          'error',
          { object: 'Math', property: 'random', message: 'Pure code must use the seeded random number generator.' },
          ...unportableMath.map(property => ({
            object: 'Math',
            property,
            message: 'The result can differ between JavaScript engines. Use integer arithmetic.'
          })),
          ...localeMethods.map(property => ({
            property,
            message: 'The result depends on the system locale. Compare bytes or code units instead.'
          }))
        ],
        'eslint/no-restricted-imports': [
          'error',
          { patterns: [SVELTE, { regex: '^node:', message: 'Pure code must not import Node.js modules.' }] }
        ]
      }
    },
    {
      // The protocol code is synchronous (`handle(input) → effects`), so nothing can run between a
      // read of the state and a write. Only the node's runtime and storage may await.
      files: ['src/core/**/*.ts', 'src/agent/**/*.ts', 'src/node/**/*.ts', 'src/classHost/**/*.ts'],
      excludeFiles: [
        ...PURITY_EXCEPTIONS,
        'src/node/{runtime,storage,testing}/**',
        'src/classHost/runtime/**',
        // This file may await, because it verifies signatures with WebCrypto before a message
        // reaches the synchronous core.
        'src/core/crypto/verifier.ts'
      ],
      rules: { 'quorumble/synchronous': 'error' }
    },
    {
      files: [...COMMAND_LINE, '**/*.test.ts', 'src/platform/contract/**/*.ts'],
      rules: { 'eslint/no-console': 'off' }
    },
    {
      // Several rooms can share a process and a port, so a room gets what it needs of them from its host.
      files: ['server/{data,node,notices,http,classroom,apps,api,threads,room}/**'],
      excludeFiles: ['**/*.test.ts'],
      rules: {
        'eslint/no-restricted-globals': ['error', ...PROCESS_GLOBALS.map(name => ({ name, message: ASK_THE_HOST }))],
        'eslint/no-restricted-imports': [
          'error',
          {
            paths: [
              { name: 'node:process', message: ASK_THE_HOST },
              { name: 'node:os', importNames: ['hostname', 'networkInterfaces'], message: ASK_THE_HOST },
              ...['node:http', 'node:net'].map(name => ({ name, importNames: ['createServer'], message: ASK_THE_HOST }))
            ]
          }
        ]
      }
    },
    {
      // Tests use deprecated features of browsers and tools on purpose, as users' programs do.
      files: ['**/*.test.ts', '**/testing/**', 'e2e/**'],
      rules: { 'typescript/no-deprecated': 'off' }
    },
    {
      // Tests are not in any TypeScript project. Floating promises are still reported in them, but
      // untyped values are allowed.
      files: [
        '**/*.test.ts',
        'src/platform/contract/**',
        'src/{platform/sandbox,workbench,app/course/lessons}/testing/**',
        'e2e/**'
      ],
      rules: {
        'typescript/no-unnecessary-condition': 'off',
        'typescript/no-unnecessary-type-assertion': 'off',
        'typescript/no-unsafe-argument': 'off',
        'typescript/no-unsafe-assignment': 'off',
        'typescript/no-unsafe-call': 'off',
        'typescript/no-unsafe-member-access': 'off',
        'typescript/no-unsafe-return': 'off',
        'typescript/restrict-plus-operands': ['error', { allowAny: true }],
        'typescript/require-array-sort-compare': 'off',
        'typescript/unbound-method': 'off'
      }
    }
  ]
})
