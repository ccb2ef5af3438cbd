// @ts-check
/** Every rule for scripts and modules. Components, which oxlint reads only in part, have theirs in eslint.config.js. */
import { fileURLToPath } from 'node:url'
import globals from 'globals'

/** Code that must give the same result on every machine, today and in a replay: time, chance and the outside come in as inputs. */
const PURE = ['src/core/**/*.ts', 'src/agent/**/*.ts', 'src/node/**/*.ts', 'src/sim/**/*.ts']
/** Their tests, the command line drivers of the simulator, which measure wall time and print, and the global that the codec library demands. */
const NOT_PURE = ['**/*.test.ts', 'src/sim/cli.ts', 'src/sim/fuzz.ts', 'src/core/bufferShim.ts']
const COMMAND_LINE = [
  'docs/examples/**',
  'scripts/**',
  'model/**',
  'bench/**/*.ts',
  'headless/**',
  'src/sim/cli.ts',
  'src/sim/fuzz.ts',
  'e2e/**/*.ts',
  '*.js',
  '*.cjs',
  '*.config.ts'
]

const builtin = new Set(Object.keys(globals.builtin))
const environment = [globals.browser, globals.worker, globals.serviceworker, globals.node].flatMap(names => Object.keys(names))
/** Every global that is not part of the language itself, and those of the language that read the machine or its locale. */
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

/** Engines may round these differently in the last bit, which would split a chain. */
const unportableMath = 'acos acosh asin asinh atan atan2 atanh cbrt cos cosh exp expm1 fround hypot log log10 log1p log2 pow sin sinh sqrt tan tanh'.split(' ')
const localeMethods = ['localeCompare', 'toLocaleString', 'toLocaleLowerCase', 'toLocaleUpperCase', 'toLocaleDateString', 'toLocaleTimeString']

/** @param {string} plugin @param {string} names @returns {Record<string, 'error'>} */
const errors = (plugin, names) => Object.fromEntries(names.split(/\s+/).map(name => [`${plugin}${name}`, 'error']))

/** Those of ESLint's recommended rules that TypeScript does not know better. */
const recommended = errors(
  'eslint/',
  `for-direction no-async-promise-executor no-case-declarations no-compare-neg-zero no-cond-assign no-constant-binary-expression no-control-regex no-debugger
   no-delete-var no-dupe-else-if no-duplicate-case no-empty no-empty-character-class no-empty-pattern no-empty-static-block no-ex-assign no-extra-boolean-cast
   no-fallthrough no-global-assign no-invalid-regexp no-irregular-whitespace no-loss-of-precision no-misleading-character-class no-nonoctal-decimal-escape
   no-prototype-builtins no-regex-spaces no-self-assign no-shadow-restricted-names no-sparse-arrays no-unassigned-vars no-unexpected-multiline no-unsafe-finally
   no-unsafe-optional-chaining no-unused-labels no-unused-private-class-members no-useless-assignment no-useless-backreference no-useless-catch no-useless-escape
   preserve-caught-error require-yield use-isnan valid-typeof
   no-array-constructor no-unused-expressions no-useless-constructor`
)

/** What `tsc` says about everything that has types. */
const untyped = errors(
  'eslint/',
  `constructor-super getter-return no-class-assign no-const-assign no-dupe-class-members no-dupe-keys no-func-assign no-import-assign no-new-native-nonconstructor
   no-obj-calls no-redeclare no-setter-return no-this-before-super no-undef no-unreachable no-unsafe-negation no-with`
)

/** Those of typescript-eslint's strict rules that need no types. */
const strict = errors(
  'typescript/',
  `ban-ts-comment no-duplicate-enum-values no-dynamic-delete no-empty-object-type no-explicit-any no-extra-non-null-assertion no-extraneous-class
   no-invalid-void-type no-misused-new no-namespace no-non-null-asserted-nullish-coalescing no-non-null-asserted-optional-chain no-require-imports no-this-alias
   no-unnecessary-type-constraint no-unsafe-declaration-merging no-unsafe-function-type no-wrapper-object-types prefer-as-const prefer-literal-enum-member
   prefer-namespace-keyword triple-slash-reference unified-signatures`
)

/** `--type-aware`. */
const typed = errors(
  'typescript/',
  `await-thenable no-array-delete no-base-to-string no-deprecated no-duplicate-type-constituents no-floating-promises no-for-in-array no-implied-eval
   no-meaningless-void-operator no-misused-promises no-misused-spread no-mixed-enums no-unnecessary-boolean-literal-compare no-unnecessary-condition
   no-unnecessary-template-expression no-unnecessary-type-arguments no-unnecessary-type-assertion no-unnecessary-type-conversion no-unnecessary-type-parameters
   no-unsafe-argument no-unsafe-assignment no-unsafe-call no-unsafe-enum-assignment no-unsafe-enum-comparison no-unsafe-member-access no-unsafe-return
   no-unsafe-unary-minus no-useless-default-assignment only-throw-error prefer-promise-reject-errors prefer-reduce-type-parameter prefer-return-this-type
   related-getter-setter-pairs unbound-method use-unknown-in-catch-callback-variable`
)

/** Of Svelte, what no module may use. */
const SVELTE = { regex: '^svelte/(internal|store)', message: 'The insides of Svelte, and its stores from before runes.' }
const INSPECT = { name: '$inspect', message: 'For a look while you work, not to stay.' }

export default {
  plugins: ['typescript'],
  categories: { correctness: 'off' },
  env: { builtin: true },
  options: { reportUnusedDisableDirectives: 'error' },
  jsPlugins: [fileURLToPath(new URL('scripts/synchronous.mjs', import.meta.url))],
  ignorePatterns: ['dist', 'program', '.cache', '.svelte-check', 'data', 'coverage', 'test-results', 'vectors', 'public', '**/*.svelte'],
  rules: {
    ...recommended,
    ...strict,
    ...typed,
    'eslint/no-constant-condition': ['error', { checkLoops: 'allExceptWhileTrue' }],
    // `== null` says "neither null nor undefined" in one word; everything else is `===`.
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
    'typescript/consistent-type-imports': 'error',
    'typescript/restrict-plus-operands': [
      'error',
      { allowAny: false, allowBoolean: false, allowNullish: false, allowNumberAndString: false, allowRegExp: false }
    ],
    // Numbers and booleans in a sentence are what they look like.
    'typescript/restrict-template-expressions': ['error', { allowNumber: true, allowBoolean: true }],
    'typescript/return-await': ['error', 'error-handling-correctness-only']
  },
  overrides: [
    { files: ['**/*.{js,mjs,cjs}'], env: { node: true }, rules: untyped },
    { files: ['**/*.cjs'], rules: { 'typescript/no-require-imports': 'off' } },
    {
      // Without an order of its own, a list of numbers is sorted as text.
      files: ['src/core/**', 'src/agent/**', 'src/node/**', 'src/sim/**'],
      rules: { 'typescript/require-array-sort-compare': ['error', { ignoreStringArrays: true }] }
    },
    {
      files: PURE,
      excludeFiles: NOT_PURE,
      rules: {
        'eslint/no-restricted-globals': [
          'error',
          INSPECT,
          ...impureGlobals.map(name => ({ name, message: 'Pure code: take it as an input or ask for it as an effect.' }))
        ],
        'eslint/no-restricted-properties': [
          'error',
          { object: 'Math', property: 'random', message: 'Pure code: draw from the seeded generator.' },
          ...unportableMath.map(property => ({ object: 'Math', property, message: 'Not the same bits in every engine: use integers.' })),
          ...localeMethods.map(property => ({ property, message: 'Depends on the locale of the machine: compare bytes or code units.' }))
        ],
        'eslint/no-restricted-imports': ['error', { patterns: [SVELTE, { regex: '^node:', message: 'Pure code has no Node.' }] }]
      }
    },
    {
      // The core is synchronous (`handle(input) → effects`); src/node holds the runtime that performs effects and may wait.
      files: ['src/core/**/*.ts', 'src/agent/**/*.ts', 'src/node/nodeCore.ts'],
      // The verifier may wait for WebCrypto; ingress asks it before a message reaches the core (PROTOCOL §6).
      excludeFiles: [...NOT_PURE, 'src/core/crypto/verifier.ts'],
      rules: { 'quorumble/synchronous': 'error' }
    },
    { files: [...COMMAND_LINE, '**/*.test.ts', 'src/platform/contract/**/*.ts'], rules: { 'eslint/no-console': 'off' } },
    {
      // Tests belong to no program: what they forget to wait for is seen all the same, what they have no types for is not judged.
      files: ['**/*.test.ts', 'src/platform/contract/**', 'src/platform/sandbox/testing/**', 'e2e/**'],
      rules: {
        'typescript/no-unnecessary-condition': 'off',
        'typescript/no-unnecessary-type-assertion': 'off',
        'typescript/no-unsafe-argument': 'off',
        'typescript/no-unsafe-assignment': 'off',
        'typescript/no-unsafe-call': 'off',
        'typescript/no-unsafe-member-access': 'off',
        'typescript/no-unsafe-return': 'off',
        'typescript/require-array-sort-compare': 'off',
        'typescript/unbound-method': 'off'
      }
    }
  ]
}
