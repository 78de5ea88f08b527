// The single-file page, opened from disk and in a frame that may only run scripts.

import { copyFileSync, readFileSync, writeFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { singleFile } from '../browser.mjs';
import { expect, named, test } from './reader.mjs';

const SAVED = readFileSync(new URL('../../../runs/two-carts.json', import.meta.url), 'utf8').replaceAll('Alice', 'Carol');

const PLACES = {
  'from disk': (visit) => visit.goTo(`${pathToFileURL(singleFile())}#workbench`),
  'in a sandboxed frame': async (visit) => {
    copyFileSync(singleFile(), test.info().outputPath('copy.html'));
    const host = test.info().outputPath('host.html');
    writeFileSync(host, '<!doctype html><iframe sandbox="allow-scripts" src="copy.html#workbench" width="1300" height="740"></iframe>');
    await visit.goTo(pathToFileURL(host).href);
    await visit.enterFrame();
  },
};

function chooseFile(selector, text) {
  const chosen = new DataTransfer();
  chosen.items.add(new File([text], 'run.json'));
  const field = document.querySelector(selector);
  field.files = chosen.files;
  field.dispatchEvent(new Event('change', { bubbles: true }));
}

for (const [place, open] of Object.entries(PLACES)) {
  test(`the single file plays a put, a saved run and a lesson ${place}`, async ({ reader }) => {
    const { visit } = reader;
    await open(visit);
    await reader.sees(named('put-0'));
    await reader.watchForFaults();
    await expect.poll(() => visit.read(() => Array.from(document.fonts, (font) => font.status))).toContain('loaded');
    await reader.click('put-0');
    await reader.finish();
    await reader.isSaved();

    await visit.read(chooseFile, named('open-field'), SAVED);
    await reader.sees(named('open-client-0'), 'Carol');

    await reader.click('tab-lessons');
    const pictureWidth = () => document.querySelector('.path-picture use')?.getBBox().width ?? 0;
    await expect.poll(() => visit.read(pictureWidth)).toBeGreaterThan(100);
    await reader.click('path-next');
    await reader.sees(named('lesson'));
    await expect(async () => {
      await reader.press('PageDown');
      expect(await reader.texts(`${named('lesson')}[data-part=asks]`)).toHaveLength(1);
    }).toPass({ intervals: [100] });
  });
}
