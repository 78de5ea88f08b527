// Gives a lecture without the prepared scenes, and limits the actions needed to start and show each scene. An
// action is a click, key press, list choice, field entry or dragged request. Playback continues between
// actions, on a fake clock that runs at a human pace.

import { THOROUGH } from './effort.mjs';
import { hasLiveVersions } from './checks.mjs';
import { expect, test } from './fixtures.mjs';
import { open, ownClock } from './helpers.mjs';
import { reveal } from './places.mjs';
import { finish, primaries } from './runs.mjs';

/** The maximum number of actions to start a scene. */
const BEGIN_MOST = 3;
/** The time a person takes per action. */
const PACE_MS = 1_500;
/** The longest wait for an expected result. */
const WAIT_MOST_MS = 60_000;

const client = (page, number, activity) => page.locator(`[data-testid=controls-${number}][data-activity=${activity}]`);
const saved = (page) => client(page, 0, 'ok');
const failed = (page) => client(page, 0, 'unavailable').or(client(page, 0, 'unknown'));

/** Drives the page and counts the actions. */
class Lecturer {
  static async enter(page, viewport = 'projector') {
    await ownClock(page);
    await open(page, { viewport });
    return new Lecturer(page);
  }

  constructor(page) {
    this.page = page;
    this.done = 0;
  }

  /** Performs an action, then advances the clock by `PACE_MS`. */
  async act(action) {
    this.done += 1;
    await action;
    await this.page.clock.runFor(PACE_MS);
  }

  /** Finds a control. Opening its panel counts as an action. */
  find(name) {
    return reveal(this.page, name, (button) => this.act(button.click()));
  }

  async click(name) {
    await this.act((await this.find(name)).click());
  }

  /** Seeks to the last landmark marked with `icon`. */
  async goTo(icon) {
    await this.act(this.page.locator(`.landmark:has([data-icon=${icon}])`).last().click());
  }

  async choose(name, label) {
    await this.act((await this.find(name)).selectOption({ label }));
  }

  async fill(name, text) {
    const field = await this.find(name);
    await field.fill(text);
    await this.act(field.press('Enter'));
  }

  /** Drags a request from its client's card onto a node. */
  async through(name, node) {
    await this.act(this.page.getByTestId(name).dragTo(this.page.getByTestId(`node-${node}`)));
  }

  async key(key) {
    await this.act(this.page.keyboard.press(key));
  }

  /** Waits for a control to show `text`. Doesn't count as an action. */
  async see(control, text = '') {
    const isSeen = async () => (await control.filter({ hasText: text }).count()) > 0;
    for (let waited = 0; waited < WAIT_MOST_MS && !(await isSeen()); waited += PACE_MS) {
      await this.page.clock.runFor(PACE_MS);
    }
    await expect(control).toContainText(text);
  }

  /** Returns the action count and resets it. */
  taken() {
    const { done } = this;
    this.done = 0;
    return done;
  }
}

/** Runs a scene and checks the action limits for `begin` and `show`. */
async function scene(lecturer, { begin, show, most = 8 }) {
  lecturer.taken();
  await begin();
  expect(lecturer.taken(), 'actions to begin').toBeLessThanOrEqual(BEGIN_MOST);
  await show();
  expect(lecturer.taken(), 'actions to show').toBeLessThanOrEqual(most);
}

const stepper = (lecturer, letter) => lecturer.page.getByTestId(`stepper-${letter}`).getByRole('button');
const fewer = (lecturer, letter) => lecturer.act(stepper(lecturer, letter).first().click());
const more = (lecturer, letter) => lecturer.act(stepper(lecturer, letter).last().click());

test('quorums: two of three, one of three and a stale read, three of three with one down', async ({ page }) => {
  test.slow();
  const lecturer = await Lecturer.enter(page);
  await scene(lecturer, {
    begin: async () => {},
    show: async () => {
      await lecturer.click('put-0');
      await lecturer.see(saved(page));
    },
    most: 1,
  });
  const replica = (await primaries(page))[2];
  await scene(lecturer, {
    begin: async () => {
      await lecturer.key('r');
      await fewer(lecturer, 'R');
      await fewer(lecturer, 'W');
    },
    show: async () => {
      await lecturer.key(String(replica + 1));
      await lecturer.key('x');
      await lecturer.click('put-0');
      await lecturer.see(saved(page));
      await lecturer.key('x');
      // The hint may have been delivered already, so go back to the node's restart.
      await lecturer.goTo('restart');
      await lecturer.through('get-1', replica);
      await lecturer.key('Space');
      await lecturer.see(client(page, 1, 'stale'));
    },
  });
  await scene(lecturer, {
    begin: () => lecturer.key('r'),
    show: async () => {
      // Starting over keeps N, R and W.
      await more(lecturer, 'W');
      await more(lecturer, 'W');
      await lecturer.click('sloppy');
      await lecturer.key(String(replica + 1));
      await lecturer.key('x');
      await lecturer.click('put-0');
      await lecturer.see(failed(page));
    },
  });
});

// An ordinary run takes the other two lectures.
if (THOROUGH) {
  test('the clocks of the paper, siblings, and their merge', async ({ page }) => {
    test.slow();
    const lecturer = await Lecturer.enter(page);
    const stage = page.getByTestId('stage');
    const holds = (entries) => lecturer.see(stage, entries);
    await scene(lecturer, {
      begin: async () => {
        await lecturer.fill('node-names', 'Sx, Sy, Sz');
      },
      show: async () => {
        await lecturer.through('put-0', 0);
        await lecturer.see(saved(page));
        await finish(page);
        await holds('milk');
        await lecturer.through('put-0', 1);
        await finish(page);
        await lecturer.click('get-1');
        await finish(page);
        await lecturer.through('put-1', 2);
        await finish(page);
        await lecturer.through('put-0', 0);
        await finish(page);
        await hasLiveVersions(page, 2);
        for (const clock of ['Sx:2', 'Sy:1', 'Sz:1']) await holds(clock);
        await lecturer.click('get-0');
        await finish(page);
        await lecturer.click('merge-0');
        await finish(page);
        await hasLiveVersions(page, 1);
      },
    });
  });
}

test('a clock that is fast, and a leader that is killed', async ({ page }) => {
  test.slow();
  // Above an open timeline, a smaller window has no room for buttons on the cards beside a leader.
  const lecturer = await Lecturer.enter(page, 'hall');
  await scene(lecturer, {
    begin: async () => {
      await lecturer.choose('setup-system', 'Cassandra');
    },
    show: async () => {
      await lecturer.act(page.getByTestId('setup-clocks').selectOption({ index: 1 }));
      await lecturer.click('put-0');
      await finish(page);
      await lecturer.click('put-1');
      await finish(page);
      await lecturer.click('close-panel');
      await lecturer.see(page.locator('.step:has([data-kind=lost-write])'), 'bread');
      await lecturer.click('get-1');
      await finish(page);
      await expect(page.getByTestId('controls-1').locator('.chip-text')).toHaveText(['milk']);
    },
  });
  await scene(lecturer, {
    begin: async () => {
      await lecturer.click('start-over');
      await lecturer.choose('setup-system', 'MySQL');
    },
    show: async () => {
      await lecturer.choose('coordinator-0', 'A');
      await lecturer.click('put-0');
      await lecturer.see(saved(page));
      await lecturer.key('1');
      await lecturer.key('x');
      await lecturer.click('put-0');
      await lecturer.see(client(page, 0, 'not-leader'));
      await lecturer.click('node-1');
      await lecturer.act(page.getByTestId('node-menu').getByTestId('promote-1').click());
      await lecturer.see(page.locator('.node.state-up:has(.crown) .name'), 'B');
    },
  });
});
