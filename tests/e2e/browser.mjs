// Settings for launching the browser that `cargo xtask` found, without background network traffic.

/** The main screen sizes that the page supports. */
export const VIEWPORTS = {
  desk: { width: 1440, height: 900 },
  projector: { width: 1024, height: 618 },
  phone: { width: 390, height: 664 },
};

/** Adds a phone in landscape and the two projectors of the presenter view. */
export const SCREENS = {
  ...VIEWPORTS,
  sideways: { width: 750, height: 342 },
  hall: { width: 1280, height: 720 },
  classroom: { width: 1024, height: 768 },
};

export const ROOMS = ['hall', 'classroom'];

export const THEMES = ['light', 'dark'];

const required = (name) => {
  const value = process.env[name];
  if (!value) {
    throw new Error(`${name} is not set; start this through cargo xtask, which sets it`);
  }
  return value;
};

/** Returns the URL of the built page, served at the root. */
export const pageAddress = () => required('QUORUMSCOPE_URL');

/** Returns the URL of the same page, served under a subpath. */
export const subPathAddress = () => required('QUORUMSCOPE_SUB_PATH_URL');

/** Returns the path of the single-file page. */
export const singleFile = () => required('QUORUMSCOPE_FILE');

/** Returns the path of the command-line program. */
export const programPath = () => required('QUORUMSCOPE_PROGRAM');

/** Returns Playwright's launch options for the local browser. */
export const launchOptions = () => ({
  executablePath: required('CHROMIUM_PATH'),
  args: [
    '--disable-gpu',
    '--disable-quic',
    '--no-first-run',
    '--disable-background-networking',
    '--disable-component-update',
    '--disable-sync',
  ],
});

/** The CPU throttling factor, set by `cargo xtask e2e --slowdown`. */
export const SLOWDOWN = Number(process.env.QUORUMSCOPE_SLOWDOWN ?? 1);

/** Throttles the page's CPU by a factor of `rate`. */
export async function slowDown(page, rate = SLOWDOWN) {
  if (rate === 1) return;
  const protocol = await page.context().newCDPSession(page);
  await protocol.send('Emulation.setCPUThrottlingRate', { rate });
}
