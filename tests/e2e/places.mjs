// Finds controls that are hidden in the workbench's panels and menus.

const SETUP = /^(setup(-[\w-]+)?|choose-versioning|switch-(read_repair|hinted_handoff|anti_entropy)|rare-rules|replay-on)$/;
const SETUP_NAMES = /^(node-names|client-names|form-add-client|build-cluster|tokens|seed|places-(?!card)[\w-]+|open-own-(ring|clocks))$/;
const SETUP_RULES = /^(choose-\w+|knob-\w+|switch-on-\w+|count.*|reset-knobs|systems-link)$/;
const RISKS = /^(risks?(-[a-z-]+)?|show-(put-fails|get-fails|stale-read|back-in-time|lost-update|lost-write)|compare-settings)$/;
const STEPS = /^(steps(-lock)?|step|finding|start-over|remove-later|open-(rules|network|own-history)|waiting|places-card)$/;
const OFFERS = /^(side-by-side|only-from-now|from-the-start)$/;
/** The forms of "Add a step", and the controls in each. */
const FORMS = Object.entries({
  'action-partition': /^(partition-(card|apply|count|said|heal-all)|group-.+|one-way|heal-group-\d+)$/,
  'action-link': /^link-(from|to|change|amount|apply|rule)$/,
  'action-network': /^(weather|law|delay|chance)-/,
  'action-messages': /^(flights|hold-all)$/,
  'action-clock': /^clock-owner$/,
});
const CHOICE = /^(action-[a-z-]+)-\d+$/;
const MORE = /^(help|open|replay|present|save-file|split|present-\w+|menu-(actions|setup|risks|start-over)|scenes)$/;
const IN_BAR = /^(?:put|get|merge|pick|value|controls|open-client)-(\d+)$/;
const CLIENT = /^(?:delete|add-item|key|coordinator|context|blind|siblings|client|conditional|key-type|clock(?:-faster|-slower)?-client)-(\d+)$/;
const SHEET = /^(unfold-(log|timeline)|step-forward|to-end)$/;
const TIMELINE = /^(branches|speed|to-start|hide-messages)$/;
const CLOSE = '#close-panel, [data-testid=close-why], [data-testid=close-own-history], .right .card-head > .icon-button:last-child';

/** @typedef {import('@playwright/test').Page} Page */
/** @typedef {(button: import('@playwright/test').Locator) => Promise<void>} Press */
/** @typedef {string | ((page: Page, press: Press) => Promise<void>)} Way A button's test id, or a longer way. */

/** Returns the side column's panel. A lesson has none. */
export const panelOf = (page) => page.locator('.page[data-panel]').evaluateAll((pages) => pages[0]?.dataset.panel);

/** Presses a button if it's visible. */
async function offer(page, press, id) {
  const button = page.getByTestId(id);
  if (await button.isVisible()) await press(button);
}

async function toSteps(page, press) {
  // Why? can cover a message, which can cover a node, which can cover a panel.
  for (let depth = 0; depth < 4 && ((await panelOf(page)) ?? 'steps') !== 'steps'; depth += 1) {
    await press(page.locator(CLOSE).first());
  }
  // A phone's timeline takes the place of the steps.
  for (const id of ['open-steps', 'sheet-more', 'unfold-timeline']) {
    if (await page.getByTestId('steps').isVisible()) return;
    await offer(page, press, id);
  }
}

/** Returns the way to a panel that has a button in Steps, an item in the presenter's menu and a tab in lessons. */
const toPanel = (panel, button, item, tab) => async (page, press) => {
  const shown = await panelOf(page);
  if (shown === panel) return;
  if (!shown) return offer(page, press, tab);
  if (await page.getByTestId(item).count()) return press(await reveal(page, item, press));
  await toSteps(page, press);
  await press(page.getByTestId(button));
};
const toSetup = toPanel('setup', 'open-rules', 'menu-setup', 'panel-rules');
const toActions = toPanel('actions', 'open-network', 'menu-actions', 'panel-network');

const toRisks = async (page, press) => press(await reveal(page, 'open-risks', press));

/** Returns the way into a fold of Setup or a form of "Add a step". */
const expand = (id) => async (page, press) => {
  const closed = page.locator(`details:not([open]) > [data-testid="${id}"], [data-testid="${id}"][aria-expanded=false]`);
  if (await closed.isVisible()) await press(closed);
};

/** Opens the latest request's details. Opening its row moves the playhead to the step's end. */
async function toRequest(page, press) {
  if (!(await panelOf(page))) return;
  await toSteps(page, press);
  const rows = page.locator('.step:not(.is-ahead)').filter({ has: page.getByTestId('step-result') });
  for (const row of (await rows.all()).reverse()) {
    if (await row.locator('.step-row[aria-expanded=false]').count()) await press(row.locator('.step-row'));
    if (await row.getByTestId('step-details').count()) return press(row.getByTestId('step-details'));
  }
}

async function toKey(page) {
  // A message in flight may cover the key, so this skips the hit test.
  if (await panelOf(page)) await page.locator('[data-leads-to=key]').filter({ visible: true }).last().dispatchEvent('click');
}

/** @returns {Way[]} the ways to a control, in the order to try them */
function openers(name) {
  const [inBar, client, action] = [IN_BAR, CLIENT, CHOICE].map((pattern) => pattern.exec(name)?.[1]);
  const form = action ?? FORMS.find(([, controls]) => controls.test(name))?.[0];
  if (inBar) return [`turn-to-${inBar}`];
  if (client) return [`turn-to-${client}`, `open-client-${client}`];
  if (form) return [toActions, expand(form)];
  if (/^(action-.+|actions|network|hold-all-here)$/.test(name)) return [toActions];
  if (SETUP.test(name) || name === 'add-node') return [toSetup];
  if (name.startsWith('replay-on-')) return [toSetup, 'replay-on'];
  if (SETUP_NAMES.test(name)) return [toSetup, expand('setup-names')];
  if (SETUP_RULES.test(name)) return [toSetup, expand('rare-rules')];
  if (RISKS.test(name)) return [toRisks];
  if (STEPS.test(name) || OFFERS.test(name)) return [toSteps];
  if (/^request(-outcome|-path)?$/.test(name)) return [toRequest];
  if (/^(replicas|agreement)$/.test(name)) return [toKey];
  if (name === 'account') return ['sheet-more', 'unfold-log'];
  if (SHEET.test(name)) return ['sheet-more'];
  if (TIMELINE.test(name)) return ['sheet-more', 'unfold-timeline', 'more'];
  if (/^view-(?!menu)\w+$/.test(name)) return ['view-menu'];
  if (name === 'shop-switch') return ['more'];
  if (/^(classic-|sloppy|open-risks|arithmetic)/.test(name)) return ['quorum-more'];
  return MORE.test(name) ? ['more'] : [];
}

/** Returns a control, first opening its panel, menu or collapsed section if it's hidden. */
export async function reveal(page, name, press = (button) => button.click()) {
  const control = page.getByTestId(name);
  for (const way of openers(name)) {
    if (await control.filter({ visible: true }).count()) break;
    await (typeof way === 'string' ? offer(page, press, way) : way(page, press));
  }
  return control;
}
