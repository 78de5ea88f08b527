// Records the README's animation: a node dies under traffic. Run it with `cargo xtask screens --readme`.

import { writeFileSync } from 'node:fs';
import { chromium } from '@playwright/test';
import gifenc from 'gifenc';
import { PNG } from 'pngjs';
import { launchOptions } from './browser.mjs';
import { open, ownClock } from './helpers.mjs';
import { kill, press } from './runs.mjs';

const FRAME_MS = 100;
const VICTIM = 1;
/** The palette's last entry marks pixels that are the same as in the frame before. */
const UNCHANGED = 255;

const browser = await chromium.launch(launchOptions());
const page = await browser.newPage({ locale: 'en-GB', timezoneId: 'UTC' });
const frames = [];

/** The page's clock only moves between frames, so every machine records the same run. */
async function record(seconds, clip) {
  for (let ms = 0; ms < seconds * 1000; ms += FRAME_MS) {
    await page.clock.runFor(FRAME_MS);
    frames.push(PNG.sync.read(await page.screenshot({ clip, animations: 'disabled' })));
  }
}

await ownClock(page);
await open(page, { viewport: 'projector', calm: true });
await press(page, 'shop-switch');
await page.mouse.move(0, 0);
await page.clock.runFor(3000);
// The headline, the stage and the strip, without the bars and the side panel.
const [stage, top, bottom] = await Promise.all(['.stage', 'header', '.transport'].map((one) => page.locator(one).first().boundingBox()));
const area = { x: 0, y: top.y + top.height, width: stage.x * 2 + stage.width, height: bottom.y - top.y - top.height };
await record(2, area);
await kill(page, VICTIM);
await page.mouse.move(0, 0);
await record(5, area);
await browser.close();

const palette = gifenc.quantize(new Uint8Array(frames.at(-1).data), UNCHANGED);
const gif = gifenc.GIFEncoder();
let before;
for (const { data, width, height } of frames) {
  const colors = gifenc.applyPalette(new Uint8Array(data), palette);
  const changes = colors.map((color, at) => (color === before?.[at] ? UNCHANGED : color));
  // Disposal method 1 leaves a frame in place under the next one.
  const options = { delay: FRAME_MS, transparent: true, transparentIndex: UNCHANGED, dispose: 1 };
  gif.writeFrame(changes, width, height, before ? options : { ...options, palette: [...palette, ...Array(256 - palette.length).fill([0, 0, 0])] });
  before = colors;
}
gif.finish();
writeFileSync(process.argv[2], gif.bytes());
