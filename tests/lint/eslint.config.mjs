import js from '@eslint/js';
import globals from 'globals';
import typescript from 'typescript-eslint';

const withoutSuffix = (path) => !/\.[^/]*$/.test(path);

export default [
  js.configs.recommended,
  ...typescript.configs.recommended.map((config) => ({ ...config, files: ['**/*.{ts,tsx,mts,cts}'] })),
  {
    files: ['**/*.{js,jsx,mjs,cjs}', withoutSuffix],
    // Tests run in Node.js, and hand functions to the browser.
    languageOptions: { globals: { ...globals.node, ...globals.browser }, parserOptions: { ecmaFeatures: { jsx: true } } },
  },
];
