// Prints a script or a style sheet, minified. The split build runs it. See docs/contributing/performance.md.

import { readFileSync } from 'node:fs';
import { transformSync } from 'esbuild';

const file = process.argv[2];
// `minifySyntax` stays off, so that the page needs no newer browser than its sources do.
/** @type {import('esbuild').TransformOptions} */
const options = { loader: file.endsWith('.css') ? 'css' : 'js', minifyWhitespace: true, minifyIdentifiers: true };
process.stdout.write(transformSync(readFileSync(file, 'utf8'), options).code);
