// Finds controls that are hidden in the workbench's panels and menus.

const RULES = /^(add-node|preset-|choose-|count|reset-knobs|node-names|client-names|build-cluster|tokens$|seed$|system$|quorum$)/;
const NETWORK = /^(weather-|group-|partition-apply|one-way|link-(from|to|change|amount|apply)|hold-all-here|network$)/;
const MORE = /^(help|open|start-over|replay|present|save-file|split|present-\w+|open-(rules|network|details)|menu-(add|replay)-\w+|scenes)$/;
const IN_BAR = /^(?:put|get|merge|pick|value|controls|open-client)-(\d+)$/;
const CLIENT = /^(?:delete|add-item|key|coordinator|context|blind|siblings|client|conditional|key-type|clock(?:-faster|-slower)?-client)-(\d+)$/;
const CARDS = /^(hold-all|request|versions|replicas|account|flights|waiting)$/;
const SHEET = /^(panel-(cards|rules|network)|step-forward|to-end)$/;
const TIMELINE = /^(branches|speed|to-start|hide-messages)$/;

/** Returns the buttons that reveal a control, in the order to try them. */
function openers(name) {
  const [inBar, client] = [IN_BAR, CLIENT].map((pattern) => pattern.exec(name)?.[1]);
  if (inBar) return [`turn-to-${inBar}`];
  if (client) return [`turn-to-${client}`, `open-client-${client}`];
  if (RULES.test(name)) return ['open-rules', 'sheet-more', 'panel-rules', 'rare-rules'];
  if (NETWORK.test(name)) return ['open-network', 'sheet-more', 'panel-network'];
  if (CARDS.test(name)) return ['close-panel', 'sheet-more', 'panel-cards'];
  if (SHEET.test(name)) return ['sheet-more'];
  if (name === 'unfold-timeline') return ['sheet-more', 'panel-cards'];
  if (TIMELINE.test(name)) return ['sheet-more', 'panel-cards', 'unfold-timeline', 'more'];
  if (/^(view-(?!menu|controls)\w+|shop-switch)$/.test(name)) return ['view-menu'];
  if (/^(sloppy|classic-|rule-|fast-clock-)/.test(name)) return ['quorum-more'];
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
