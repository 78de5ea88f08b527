// Checks what only a browser shows of Steps, Setup and Add a step: presses, room, focus and accessibility.

import { expect, test } from './fixtures.mjs';
import { axe, open, started, targets } from './helpers.mjs';
import { reveal } from './places.mjs';
import { choose, finish, press } from './runs.mjs';

const LAPTOP = { width: 1366, height: 700 };
const CONTROLS_MAX = 63;
const STRICT = 'values=numbers&nodes=3&sloppy=off';

const rowOf = (page, number) => page.locator(`[data-testid=step][data-number="${number}"]`);
const resultOf = (page, number) => rowOf(page, number).getByTestId('step-result');
const findingOf = (page, number) => rowOf(page, number).getByTestId('finding');

/**
 * Presses controls, and plays each step to its end.
 * @param {import('@playwright/test').Page} page
 * @param {...string} controls
 */
async function act(page, ...controls) {
  for (const control of controls) {
    await press(page, control);
    await finish(page);
  }
}

/** A user who counts presses, and gets no help in finding a control. */
class Lecturer {
  #presses = 0;

  /**
   * @param {import('@playwright/test').Page} page
   * @param {boolean} presents
   */
  constructor(page, presents) {
    this.page = page;
    this.presents = presents;
  }

  /** Starts from the finished run with nothing open, and checks how many presses `edit` takes. */
  async edits(edit) {
    if (this.presents) {
      await this.page.keyboard.press('v');
      await expect(this.page.getByTestId('open-steps')).toHaveAttribute('aria-expanded', 'false');
    }
    await expect(this.page.locator('.page')).toHaveAttribute('data-panel', 'steps');
    await expect(this.page.locator('.step.is-open')).toHaveCount(0);
    this.#presses = 0;
    await edit();
    expect(this.#presses).toBeLessThanOrEqual(this.presents ? 5 : 4);
    await reveal(this.page, 'steps');
  }

  async #click(control) {
    this.#presses += 1;
    await control.click();
  }

  press(name) {
    return this.#click(this.page.getByTestId(name));
  }

  /** One press opens the list, and another chooses. */
  async choose(name, label) {
    this.#presses += 2;
    await this.page.getByTestId(name).selectOption({ label });
  }

  async openRow(number) {
    if (this.presents) await this.press('open-steps');
    await this.#click(rowOf(this.page, number).locator('.step-row'));
  }

  async openSetup() {
    for (const name of this.presents ? ['more', 'menu-setup'] : ['open-rules']) await this.press(name);
  }
}

for (const presents of [false, true]) {
  test.describe(presents ? 'within five presses in the presenter view' : 'within four presses', () => {
    test('a wait of ten days brings a deleted value back', async ({ page }) => {
      await open(page, { calm: true, fragment: 'preset=cassandra&values=numbers&nodes=3' });
      await act(page, 'put-0', 'power-2', 'delete-0');
      await press(page, 'action-wait');
      await page.locator('.action-body').getByRole('button', { name: '1 day', exact: true }).click();
      await finish(page);
      await act(page, 'power-2');
      await choose(page, 'coordinator-0', { label: 'C' });
      await act(page, 'get-0');
      await expect(resultOf(page, 6)).toBeVisible();
      await expect(resultOf(page, 6)).not.toContainText('1');
      const lecturer = new Lecturer(page, presents);
      await lecturer.edits(async () => {
        await lecturer.openRow(4);
        await lecturer.choose('step-length', '10 days');
      });
      await expect(resultOf(page, 6)).toContainText('1');
      await expect(rowOf(page, 6).getByTestId('step-old-result')).toBeVisible();
    });

    test('R = 2 makes a stale read fresh', async ({ page }) => {
      await open(page, { calm: true, fragment: `${STRICT}&w=2&r=1` });
      await act(page, 'put-0', 'power-2', 'put-0', 'power-2', 'get-1');
      await expect(resultOf(page, 5)).toContainText('1');
      await expect(findingOf(page, 5)).toBeVisible();
      const lecturer = new Lecturer(page, presents);
      await lecturer.edits(async () => {
        await lecturer.openSetup();
        await lecturer.press('setup-r-more');
      });
      await expect(resultOf(page, 5)).toContainText('2');
      await expect(findingOf(page, 5)).toHaveCount(0);
    });

    test('Cassandra loses one of two carts, and Dynamo has the merge again', async ({ page }) => {
      await open(page, { calm: true });
      await act(page, 'put-0', 'put-1', 'get-0', 'merge-0');
      const results = await page.getByTestId('step-result').allTextContents();
      expect(results).toHaveLength(4);
      const lecturer = new Lecturer(page, presents);
      const chooseSystem = (label) => lecturer.edits(async () => {
        await lecturer.openSetup();
        await lecturer.choose('setup-system', label);
      });
      await chooseSystem('Cassandra');
      await expect(resultOf(page, 1)).toContainClass('is-bad');
      await expect(page.getByTestId('step').last().getByTestId('step-skipped')).toBeVisible();
      if (presents) {
        await press(page, 'open-steps');
        await page.keyboard.press('v');
      }
      await chooseSystem('Dynamo');
      await expect(page.getByTestId('step-result')).toHaveText(results);
      await expect(page.getByTestId('step-skipped')).toHaveCount(0);
    });

    test('without a kill, the failed put is saved', async ({ page }) => {
      await open(page, { calm: true, fragment: `${STRICT}&w=3` });
      await act(page, 'power-2', 'put-0');
      await expect(resultOf(page, 2)).toContainClass('is-bad');
      const lecturer = new Lecturer(page, presents);
      await lecturer.edits(async () => {
        await lecturer.openRow(1);
        await lecturer.press('step-remove');
      });
      await expect(page.getByTestId('step')).toHaveCount(1);
      await expect(resultOf(page, 1)).toContainClass('is-good');
    });

    test('two puts overlap', async ({ page }) => {
      await open(page, { calm: true });
      await act(page, 'put-0', 'put-1');
      await expect(rowOf(page, 2)).not.toContainClass('is-during');
      const lecturer = new Lecturer(page, presents);
      await lecturer.edits(async () => {
        await lecturer.openRow(2);
        await lecturer.choose('step-starts', 'during the previous');
      });
      await expect(rowOf(page, 2)).toContainClass('is-during');
    });
  });
}

/**
 * Opens the workbench on a small laptop.
 * @param {import('@playwright/test').Page} page
 * @param {string} fragment
 */
async function openOnLaptop(page, fragment) {
  await open(page, { calm: true, fragment });
  await page.setViewportSize(LAPTOP);
  await started(page);
}

test(`after two puts and a get, at most ${CONTROLS_MAX} controls show`, async ({ page }) => {
  await openOnLaptop(page, 'workbench');
  await act(page, 'put-0', 'put-1', 'get-0');
  await expect(page.getByTestId('step')).toHaveCount(3);
  const shown = await page.locator('button, input, select, textarea, summary, a[href]').evaluateAll((controls) =>
    // A control that only a keyboard reaches is transparent or clipped until it has the focus.
    controls.filter((it) => it.checkVisibility({ opacityProperty: true, visibilityProperty: true }) && it.offsetWidth > 1).length);
  expect(shown).toBeLessThanOrEqual(CONTROLS_MAX);
});

for (const preset of ['dynamo', 'cassandra']) {
  test(`Setup's rows for ${preset} fit on a laptop without scrolling`, async ({ page }) => {
    await openOnLaptop(page, `preset=${preset}`);
    await act(page, 'put-0');
    await press(page, 'open-rules');
    await expect(page.getByTestId('setup-network')).toBeVisible();
    const parts = page.locator('#close-panel, .setup-row, .setup-fold > summary');
    for (const part of await parts.all()) await expect(part).toBeInViewport({ ratio: 0.99 });
  });
}

test('pointing at a row lights its part of the Sequence view', async ({ page }) => {
  await open(page, { calm: true, fragment: 'values=numbers&view=sequence' });
  await act(page, 'put-0', 'get-1');
  const light = page.getByTestId('step-light');
  await rowOf(page, 1).hover();
  await expect(light).toBeVisible();
  const first = await light.boundingBox();
  await rowOf(page, 2).hover();
  await expect.poll(async () => (await light.boundingBox())?.x).toBeGreaterThan(first.x + first.width / 2);
  await page.mouse.move(0, 0);
  await expect(light).toBeHidden();
});

test('a search for "NTP" finds the clocks', async ({ page }) => {
  await open(page, { calm: true });
  await press(page, 'open-network');
  await expect(page.getByTestId('action-search')).toBeFocused();
  await page.keyboard.type('NTP');
  await expect(page.locator('.action-title')).toHaveCount(1);
  await expect(page.getByTestId('action-clock')).toBeVisible();
  await expect(page.getByTestId('clock-owner')).toBeVisible();
});

/**
 * Tabs forward to a control. The focus may not leave the steps on the way.
 * @param {import('@playwright/test').Page} page
 * @param {import('@playwright/test').Locator} control
 */
async function tabTo(page, control) {
  do {
    await page.keyboard.press('Tab');
    await expect(page.getByTestId('steps').locator(':focus')).toHaveCount(1);
  } while (!(await control.evaluate((it) => it === document.activeElement)));
}

test('a keyboard changes, moves and removes a step, and never loses the focus', async ({ page }) => {
  await open(page, { calm: true, fragment: 'values=numbers' });
  await act(page, 'put-0', 'put-0', 'get-0');
  const [value, up] = ['step-value', 'step-up'].map((name) => page.getByTestId(name));
  await page.getByTestId('open-rules').focus();
  await tabTo(page, rowOf(page, 2).locator('.step-row'));
  await page.keyboard.press('Enter');
  await tabTo(page, value);
  await page.keyboard.type('7');
  await page.keyboard.press('Enter');
  await expect(resultOf(page, 3)).toContainText('7');
  await expect(value).toBeFocused();

  await tabTo(page, up);
  await page.keyboard.press('Enter');
  await expect(resultOf(page, 3)).toContainText('1');
  await expect(up).toBeFocused();

  await tabTo(page, page.getByTestId('step-remove'));
  await page.keyboard.press('Enter');
  await expect(page.getByTestId('step')).toHaveCount(2);
  await expect(page.getByTestId('steps').locator(':focus')).toHaveCount(1);
});

for (const viewport of ['desk', 'phone']) {
  const isPhone = viewport === 'phone';
  test.describe(`on a ${viewport}`, () => {
    test.use({ hasTouch: isPhone, isMobile: isPhone });

    test('an open row, Setup and Add a step are accessible in both themes', async ({ page }) => {
      await open(page, { viewport, lanes: false, reducedMotion: 'reduce', fragment: `${STRICT}&w=3` });
      await act(page, 'put-0', 'action-kill-2', 'put-0');
      await rowOf(page, 2).locator('.step-row').click();
      await press(page, 'step-remove');
      await rowOf(page, 2).locator('.step-row').click();
      await expect(page.getByTestId('step-old-result')).toBeVisible();
      for (const name of ['step-value', 'setup', 'action-kill-0']) {
        await test.step(name, async () => {
          await expect(await reveal(page, name)).toBeVisible();
          await page.emulateMedia({ colorScheme: 'light' });
          await axe(page);
          await targets(page, isPhone ? 44 : 24);
          await page.emulateMedia({ colorScheme: 'dark' });
          await axe(page, ['color-contrast', 'link-in-text-block']);
        });
      }
    });

    if (!isPhone) return;
    test('Steps leaves the picture and the bar where they are', async ({ page }) => {
      await open(page, { viewport, calm: true, fragment: 'nodes=3' });
      const topOf = async (name) => (await page.getByTestId(name).boundingBox()).y;
      const put = await topOf('put-0');
      await page.getByTestId('sheet-more').tap();
      await expect(page.getByTestId('sheet-less')).toBeFocused();
      expect([await page.evaluate(() => scrollY), await topOf('put-0')]).toEqual([0, put]);
      await page.evaluate(() => scrollTo(0, document.documentElement.scrollHeight));
      expect(await topOf('quorum-bar')).toBeLessThan(await topOf('add-item-0'));
      expect(await topOf('add-item-0')).toBeLessThan(put);
    });

    test('a long list of items is kept whole', async ({ page }) => {
      await open(page, { viewport, calm: true, fragment: 'nodes=3' });
      await page.getByTestId('add-item-0').pressSequentially('apples, bananas, oranges, tomatoes');
      await page.keyboard.press('Enter');
      await page.getByTestId('put-0').tap();
      await page.getByTestId('sheet-more').tap();
      await expect(rowOf(page, 1)).toContainText('tomatoes');
    });

    test('a finger removes a kill, and the failed put is saved', async ({ page }) => {
      await open(page, { viewport, calm: true, fragment: `${STRICT}&w=3` });
      await page.getByTestId('node-2').tap();
      await page.getByTestId('kill-2').tap();
      await page.getByTestId('put-0').tap();
      await finish(page);
      await page.getByTestId('sheet-more').tap();
      await expect(resultOf(page, 2)).toContainClass('is-bad');
      await rowOf(page, 1).locator('.step-row').tap();
      await page.getByTestId('step-remove').tap();
      await expect(resultOf(page, 1)).toContainClass('is-good');
      await expect(resultOf(page, 1)).toBeInViewport();
    });
  });
}

test('a struck-out row survives a reload, and returns with its system', async ({ page }) => {
  await open(page, { calm: true });
  await act(page, 'put-0', 'put-1', 'get-0', 'merge-0');
  await choose(page, 'setup-system', { label: 'Cassandra' });
  await page.reload();
  await started(page);
  await reveal(page, 'steps');
  await expect(page.getByTestId('step-skipped')).toHaveCount(1);
  await choose(page, 'setup-system', { label: 'Dynamo' });
  await reveal(page, 'steps');
  await expect(page.getByTestId('step-result')).toHaveCount(4);
});

test("a split's row moves a node across, and keeps the focus on it", async ({ page }) => {
  await open(page, { calm: true, fragment: 'nodes=5' });
  await act(page, 'put-0', 'split');
  await rowOf(page, 2).locator('.step-row').click();
  const [near, far] = [0, 1].map((side) => page.getByTestId('step-side').nth(side).getByRole('button'));
  const name = await far.first().textContent();
  await far.first().press('Enter');
  await expect(near.filter({ hasText: new RegExp(`^${name}$`) })).toBeFocused();
  await expect(page.getByTestId('step')).toHaveCount(2);
  await axe(page);
});

test('a phone offers to use a new R from the start', async ({ page }) => {
  await open(page, { viewport: 'phone', calm: true });
  await act(page, 'put-0');
  await page.getByTestId('stepper-R').getByRole('button').first().click();
  await expect(page.getByTestId('from-the-start')).toBeInViewport();
  await page.getByTestId('from-the-start').click();
  await reveal(page, 'steps');
  await expect(page.getByTestId('step')).toHaveCount(1);
});

test("a phone's open step leaves the graph of versions in sight", async ({ page }) => {
  await open(page, { viewport: 'phone', calm: true, fragment: 'workbench&view=versions' });
  await act(page, 'put-0', 'put-1', 'get-1');
  await page.getByTestId('sheet-more').click();
  await rowOf(page, 1).locator('.step-row').click();
  await page.evaluate(() => scrollBy(0, innerHeight));
  const top = (id) => page.getByTestId(id).evaluate((element) => element.getBoundingClientRect().top);
  expect(await top('stage')).toBeGreaterThan(await top('caption'));
  await expect(page.getByTestId('step-value')).toBeInViewport();
});

test('the bar names the items of a cart whose chips lack room', async ({ page }) => {
  await open(page, { viewport: 'phone', calm: true });
  for (const item of ['figs', 'tea']) {
    await page.getByTestId('add-item-0').fill(item);
    await page.keyboard.press('Enter');
  }
  await expect(page.getByTestId('whole-cart-0')).toContainText('figs, tea');
  await page.getByTestId('whole-cart-0').click();
  await expect(page.getByTestId('client-0').locator('.chip-text')).toHaveCount(3);
});
