// Finds controls that are hidden in the workbench's panels and menus.

const RULES = /^(add-node|preset-|choose-|count|reset-knobs|node-names|client-names|build-cluster|tokens$|seed$|system$|quorum$)/;
const NETWORK = /^(weather-|group-|partition-apply|one-way|link-(from|to|change|amount|apply)|hold-all-here|network$)/;
const MORE = /^(help|open|start-over|replay|present|save-file|present-\w+|open-(rules|network|details)|menu-(split|heal|(add|replay)-\w+)|scenes|branches)$/;
const CLIENT = /^(?:put|get|delete|merge|add-item|key|coordinator|context|siblings|client|conditional|key-type|clock(?:-faster|-slower)?-client)-(\d+)$/;
const CARDS = /^(hold-all|request|versions|replicas|account|flights|waiting)$/;
const SHEET = /^(panel-(cards|rules|network)|step-forward|to-end|unfold-timeline)$/;

/** Returns the buttons that reveal a control, in the order to try them. */
function openers(name) {
  const client = CLIENT.exec(name)?.[1];
  if (client) return [`open-client-${client}`, `panel-client-${client}`, 'sheet-more'];
  if (RULES.test(name)) return ['open-rules', 'sheet-more', 'panel-rules', 'rare-rules'];
  if (NETWORK.test(name)) return ['open-network', 'sheet-more', 'panel-network'];
  if (CARDS.test(name)) return ['close-panel', 'sheet-more', 'panel-cards'];
  if (SHEET.test(name)) return ['sheet-more'];
  if (/^view-(keys|repair|gossip|load|history)$/.test(name)) return ['other-views'];
  if (/^rule-/.test(name)) return ['conflict-rule', 'quorum-more'];
  if (/^(sloppy|classic-)/.test(name)) return ['quorum-more'];
  return MORE.test(name) ? ['more'] : [];
}

/** Returns a control, first opening its panel, menu or collapsed section if it's hidden. */
export async function reveal(page, name, press = (button) => button.click()) {
  const control = page.getByTestId(name);
  const ways = openers(name);
  if (ways.length === 0 || (await control.isVisible())) return control;
  for (const way of ways.map((id) => page.getByTestId(id))) {
    if ((await way.isVisible()) && !(await control.isVisible())) await press(way);
  }
  return control;
}
