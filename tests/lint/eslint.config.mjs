import js from '@eslint/js';
import globals from 'globals';
import typescript from 'typescript-eslint';

const withoutSuffix = (path) => !/\.[^/]*$/.test(path);
const callOf = (methods) => `CallExpression[callee.property.name=/^(${methods})$/]`;

export default [
  js.configs.recommended,
  ...typescript.configs.recommended.map((config) => ({ ...config, files: ['**/*.{ts,tsx,mts,cts}'] })),
  {
    files: ['**/*.{js,jsx,mjs,cjs}', withoutSuffix],
    // Tests run in Node.js, and hand functions to the browser.
    languageOptions: { globals: { ...globals.node, ...globals.browser }, parserOptions: { ecmaFeatures: { jsx: true } } },
  },
  {
    // Nothing that a browser test starts may outlive it.
    files: ['tests/desk/**/*.mjs'],
    // The helpers themselves.
    ignores: ['tests/desk/{handlers,processes,web_server}.mjs'],
    rules: {
      'no-restricted-imports': [
        'error',
        { name: 'node:child_process', importNames: ['spawn', 'exec', 'execFile', 'fork'], message: 'Use startProcess of processes.mjs.' },
        { name: 'node:http', importNames: ['createServer'], message: 'Use startServer of web_server.mjs.' },
      ],
      'no-restricted-syntax': [
        'error',
        // The events of streams and processes are allowed.
        { selector: `${callOf('on|once|addListener')}:not([arguments.0.value=/^(data|line|error|exit)$/])`, message: 'Use listen of handlers.mjs.' },
        { selector: callOf('route'), message: 'Use intercept of handlers.mjs.' },
        {
          selector: `${callOf('waitFor(Event|Request|Response)')}:not(AwaitExpression > *, AwaitExpression > ${callOf('all')} > ArrayExpression > *)`,
          message: 'Await it together with its cause, in Promise.all.',
        },
        { selector: `ExpressionStatement > ${callOf('then|catch|finally')}`, message: 'Await this promise.' },
      ],
    },
  },
];
