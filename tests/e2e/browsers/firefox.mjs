// Firefox over WebDriver BiDi.

import { program } from './programs.mjs';
import { launch } from './puppeteer.mjs';

export const start = () => launch({ browser: 'firefox', executablePath: program('FIREFOX_PATH') });
