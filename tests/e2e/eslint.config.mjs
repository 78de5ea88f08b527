// Lints every JavaScript file in the repository, except the older ones in unlinted.txt. Don't add to that list.

import { readFileSync } from 'node:fs';
import js from '@eslint/js';
import globals from 'globals';

const unlinted = readFileSync(new URL('unlinted.txt', import.meta.url), 'utf8').trim().split('\n');

export default [
  { ignores: ['target/', 'dist/', 'test-results/', 'playwright-report/', ...unlinted] },
  js.configs.recommended,
  { rules: { eqeqeq: 'error', 'no-var': 'error', 'prefer-const': 'error', 'no-shadow': 'error' } },
  { files: ['www/**'], languageOptions: { globals: globals.browser } },
  // These are joined into one module, so each declares its functions for the others.
  { files: ['www/split/**'], languageOptions: { sourceType: 'script' } },
  // Tests run in Node, and pass functions to the browser.
  { ignores: ['www/**'], languageOptions: { globals: { ...globals.node, ...globals.browser } } },
];
