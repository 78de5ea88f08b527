// Reads engine state from classes and data attributes, so tests don't depend on the page's wording.

import { expect } from '@playwright/test';
import { reveal } from './places.mjs';

/** Selects the Play button while the run is paused. */
export const PAUSED = '[data-testid=play]:has([data-icon=play])';
/** Selects the key's replicas in preference order. `data-holder` is the node's number. */
export const PRIMARIES = '.replica-row:not([data-stands-in-for])';

/** Option values for link rules and latency distributions. */
export const LINK_CHANGE = { drop: '1', delay: '2' };
export const LAW = { fixed: '0' };

export const isPaused = (page) => expect(page.locator(PAUSED)).toBeAttached();
export const isPlaying = (page) => expect(page.getByTestId('play').locator('[data-icon=pause]')).toBeAttached();

/** Asserts that a node is up, down or paused. */
export const nodeIs = (page, node, state) => expect(page.locator('.nodes .node').nth(node)).toContainClass(`state-${state}`);

/** Asserts that the selected request is pending, ok, stale, unknown, unavailable or not-leader. */
export const outcomeIs = async (page, outcome) =>
  expect(await reveal(page, 'request-outcome')).toHaveAttribute('data-outcome', outcome);

/** Asserts that the selected request is a put, a get or a delete. */
export const requestIs = async (page, kind) => expect(await reveal(page, 'request-outcome')).toHaveAttribute('data-kind', kind);

/** Asserts that a client is idle or waiting, or that its last request had this outcome. */
export async function clientIs(page, client, activity) {
  const told = page.getByTestId(new RegExp(`^(activity|controls)-${client}$`)).and(page.locator('[data-activity]'));
  if ((await told.count()) === 0) await reveal(page, `client-${client}`);
  await expect(told.first()).toHaveAttribute('data-activity', activity);
}

/** Asserts the selected message's `MessageEnd`, and the cause if it was or will be lost. */
export async function messageIs(page, end, loss) {
  await expect(page.getByTestId('message-end')).toHaveAttribute('data-end', end);
  if (loss) await expect(page.getByTestId('message-end')).toHaveAttribute('data-loss', loss);
}

export async function viewsVersions(page) {
  await (await reveal(page, 'view-versions')).click();
  await expect(page.locator('[data-view=versions]')).toBeVisible();
  return page.getByTestId('view-description');
}

/** Counts the versions that the key's replicas and stand-ins hold and no other has replaced. */
export async function countLiveVersions(page) {
  const replicas = await reveal(page, 'replicas');
  await expect(replicas).toBeVisible();
  // A version's class is its color, which tells two equal carts apart.
  const distinct = (chips) => new Set(chips.map((chip) => chip.className + chip.firstElementChild.textContent)).size;
  return replicas.locator('.version-chip:not(.is-old)').evaluateAll(distinct);
}

export const hasLiveVersions = (page, count) => expect.poll(() => countLiveVersions(page), 'live versions').toBe(count);

export const hasInFlight = async (page, count) => expect(await reveal(page, 'flights')).toHaveAttribute('data-in-flight', String(count));
export const hasConverged = async (page) => expect(await reveal(page, 'agreement')).toHaveAttribute('data-agreement', 'converged');

/** Finds the copies that stand-ins keep. */
export const hintedCopies = (page) => page.locator('.replica-row[data-stands-in-for]');

/** Asserts that a replica stores these carts. */
export async function stores(page, node, carts) {
  await reveal(page, 'replicas');
  const row = page.locator(`${PRIMARIES}[data-holder="${node}"]`);
  await expect(row).toBeVisible();
  await expect(row.locator('.sibling-items')).toHaveText(carts);
}

/** Finds the listed puts from a coordinator to a replica; `way` has the form `C → F`. */
export const putsInFlight = (page, way) => page.getByTestId('flights').locator('[data-kind=replica-put]', { hasText: way });

export const logLines = (page) => page.locator('.log-text');
export const logOutcomes = (page) => page.locator('.log-line.is-outcome .log-text');
export const captionText = (page) => page.locator('.caption-text');

/** Returns the selected request's routes, such as `Alice > D > B:no-connection`. A `*` marks the coordinator. */
export const routes = (page) =>
  page.getByTestId('request-path').locator('.way').evaluateAll((ways) => {
    const stop = (element, name) => {
      const { end = 'arrived', coordinates } = element.dataset;
      return element.querySelector(name).textContent + (end === 'arrived' ? '' : `:${end}`) + (coordinates === '' ? '*' : '');
    };
    const hops = (way) => [...way.querySelectorAll('.way-hop')].map((hop) => stop(hop, '.pip'));
    return ways.map((way) => [stop(way, '.way-from'), ...hops(way)].join(' > '));
  });

/** Finds the names of the replicas that never answered the selected request. */
export const silentReplicas = (page) => page.locator('.asked-row:has(.tag-wait) .pip');

/** Returns how many answers the selected request's last coordinator needs, and how many have counted. */
export const quorumCount = (page) =>
  page.getByTestId('coordination').evaluateAll((all) => ['needed', 'filled'].map((name) => Number(all.at(-1)?.dataset[name] ?? 0)));

/** Asserts the N, R and W that the quorum bar shows. */
export async function quorumIs(page, n, r, w) {
  await expect(page.getByTestId('quorum-bar').locator('output, option:checked')).toHaveText([n, w, r].map(String));
}
