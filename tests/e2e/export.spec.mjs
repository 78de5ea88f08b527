// The dialogs under Share. tests/cli/export.rs checks the files' contents.
import { readFile } from 'node:fs/promises';
import { expect, test } from './fixtures.mjs';
import { storyEveryWay } from './hand.mjs';
import { axe, open, targets } from './helpers.mjs';

const RUN = { fragment: 'example=quorum&at=120000', calm: true };
const TYPES = { json: 'application/json', svg: 'image/svg+xml', txt: 'text/plain', csv: 'text/csv', png: 'image/png', zip: 'application/zip', gif: 'image/gif' };
const MARKS = { png: 'IDAT', 'steps.zip': 'step-01.png', 'rounds.zip': 'round-01.png', gif: 'GIF89a' };

async function download(page, press) {
  const [file] = await Promise.all([page.waitForEvent('download'), press('share-action')]);
  return { name: file.suggestedFilename(), bytes: await readFile(await file.path()), url: file.url() };
}

async function share(page, entry) {
  await page.getByTestId('share').click();
  await page.getByTestId(entry).click();
  await expect(page.getByTestId('share-dialog')).toBeVisible();
}

storyEveryWay('touch', 'the stage is downloaded as a PNG for a slide', async (hand, page) => {
  await hand.open(RUN);
  await hand.press('share');
  await hand.press('export');
  await expect(page.getByTestId('share-dialog').getByRole('img')).toBeInViewport({ ratio: 0.99 });
  await axe(page);
  await targets(page, hand.way === 'touch' ? 44 : 24);
  const { name, bytes } = await download(page, (id) => hand.press(id));
  expect([name, bytes.readUInt32BE(16), bytes.readUInt32BE(20)]).toEqual(['quorumscope-120ms-stage.png', 1920, 1080]);
  await hand.press('share-close');
  await expect(page.getByTestId('share')).toBeFocused();
});

test('every format downloads with its media type, and the dialog keeps its size and the last choice', async ({ page }) => {
  await open(page, { ...RUN, plays: true });
  await page.evaluate(() => {
    const create = URL.createObjectURL;
    URL.createObjectURL = (blob) => {
      window.lastType = blob.type;
      return create(blob);
    };
  });
  const endings = new Set();
  const typedDownload = async (button) => {
    const file = await download(page, () => page.getByTestId(button).click());
    const type = file.url.startsWith('data:') ? file.url.slice(5) : await page.evaluate(() => window.lastType);
    const ending = file.name.split('.').pop();
    expect(type.split(';')[0], file.name).toBe(TYPES[ending]);
    endings.add(ending);
    return file;
  };
  await page.getByTestId('more').click();
  await typedDownload('save-file');
  await share(page, 'export');
  const [dialog, formats] = [page.getByTestId('share-dialog'), page.getByTestId('export-format')];
  const box = await dialog.boundingBox();
  await page.getByTestId('export-look').selectOption({ index: 1 });
  const corner = (canvas) => [...canvas.getContext('2d').getImageData(0, 0, 1, 1).data];
  await expect.poll(() => dialog.getByRole('img').evaluate(corner)).toEqual([0, 0, 0, 255]);
  const count = await formats.locator('option').count();
  for (let index = 0; index < count; index += 1) {
    await formats.selectOption({ index });
    const { name, bytes } = await typedDownload('share-action');
    expect(bytes.includes(MARKS[name.split('-').pop()] ?? MARKS[name.split('.').pop()] ?? 'Alice'), name).toBe(true);
    expect(await dialog.boundingBox()).toEqual(box);
  }
  expect([...endings].sort()).toEqual(Object.keys(TYPES).sort());
  await page.keyboard.press('Escape');
  await expect(dialog).toHaveCount(0);
  await share(page, 'export');
  await expect(formats).toHaveValue(String(count - 1));
});

test('the copied iframe opens the run at this moment', async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await open(page, RUN);
  await share(page, 'embed');
  await axe(page);
  await page.getByTestId('share-action').click();
  const html = await page.locator('.share-preview').textContent();
  await expect.poll(() => page.evaluate(() => navigator.clipboard.readText())).toBe(html);
  const host = await context.newPage();
  await host.setContent(html);
  const figure = host.frameLocator('iframe');
  await expect(figure.getByTestId('figure')).toHaveAttribute('data-now', '120000');
  await host.goto(await figure.getByTestId('full-page').getAttribute('href'));
  await expect(host.getByTestId('now')).toContainText('0.120 s');
});

test('the picture is copied with or without its caption', async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await open(page, RUN);
  await share(page, 'export-copy');
  const copied = async () => {
    await page.getByTestId('copy-picture').click();
    await expect(page.getByTestId('share-dialog').getByRole('status')).not.toBeEmpty();
    return page.evaluate(async () => {
      const png = await (await navigator.clipboard.read())[0].getType('image/png');
      return { bytes: png.size, width: (await createImageBitmap(png)).width };
    });
  };
  const captioned = await copied();
  await page.getByTestId('export-caption').uncheck();
  const bare = await copied();
  expect([captioned.width, bare.width]).toEqual([1920, 1920]);
  expect(bare.bytes).not.toBe(captioned.bytes);
});

test('a GIF can be canceled by keyboard, and the browser decodes it to the last canvas', async ({ page }) => {
  const downloads = [];
  page.on('download', (file) => downloads.push(file));
  await open(page, { fragment: 'example=handoff&at=290000', calm: true, plays: true });
  await share(page, 'export-gif');
  await page.evaluate(() => {
    const [read, repeat] = [CanvasRenderingContext2D.prototype.getImageData, setInterval];
    CanvasRenderingContext2D.prototype.getImageData = function (...area) {
      window.lastPixels = read.apply(this, area);
      return window.lastPixels;
    };
    // A fast machine would finish before the test can cancel.
    window.setInterval = (work, ms) => repeat(() => window.mayWork && work(), ms);
  });
  const progress = page.getByTestId('share-dialog').getByRole('progressbar');
  await page.getByTestId('share-action').press('Enter');
  await expect(progress).toBeVisible();
  await axe(page);
  await page.keyboard.press('Enter');
  await expect(progress).toHaveCount(0);
  await page.evaluate(() => {
    window.mayWork = true;
  });
  const { bytes } = await download(page, () => page.keyboard.press('Enter'));
  const gif = await page.evaluate(async (base64) => {
    const decoder = new ImageDecoder({ type: 'image/gif', data: Uint8Array.from(atob(base64), (it) => it.charCodeAt(0)) });
    await decoder.tracks.ready;
    const frames = decoder.tracks.selectedTrack.frameCount;
    const { image } = await decoder.decode({ frameIndex: frames - 1 });
    const size = [image.displayWidth, image.displayHeight];
    const canvas = new OffscreenCanvas(...size).getContext('2d');
    canvas.drawImage(image, 0, 0);
    const exact = window.lastPixels.data;
    const error = canvas.getImageData(0, 0, ...size).data.reduce((most, it, at) => Math.max(most, Math.abs(it - exact[at])), 0);
    return { frames, size, error };
  }, bytes.toString('base64'));
  expect(bytes.length).toBeLessThan(2_000_000);
  expect(gif.frames).toBeGreaterThan(20);
  expect(gif.error).toBeLessThanOrEqual(15);
  expect([gif.size, downloads.length]).toEqual([[1280, 720], 1]);
});

test('one press shows the requests that the stage hides, as a figure that states its width', async ({ page }) => {
  const puts = Array.from({ length: 9 }, (_, at) => `Alice puts ${at}`).join('; ');
  await open(page, { calm: true, fragment: `story=Caption: Nine puts%0A${puts.replaceAll(';', '%0A')}` });
  await expect(page.locator('.stage-picture').getByText('Show all', { exact: true })).toBeVisible();
  await page.getByRole('button', { name: 'Show all requests as a figure' }).click();
  await expect(page.getByTestId('share-dialog').getByRole('img', { name: 'Nine puts' })).toBeVisible();
  await axe(page);
  await page.getByTestId('export-width').selectOption('120mm');
  const { name, bytes } = await download(page, (id) => page.getByTestId(id).click());
  expect(name).toMatch(/figure\.svg$/);
  expect(bytes.toString()).toContain('width="120mm"');
  expect(bytes.toString().match(/>put x = \d</g)).toHaveLength(9);
});
