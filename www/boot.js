// Starts the app, and shows an error if it fails to load or crashes. This isn't an inline script, so the
// content security policy doesn't need 'unsafe-inline'. It's separate from the wasm, which can't report
// anything after a crash.

const hasStoredNothing = () => {
  try {
    const stored = [localStorage, sessionStorage].flatMap(Object.keys);
    return !stored.some((name) => name.startsWith('quorumscope.'));
  } catch {
    return false;
  }
};

/** Returns true if the program will certainly open the first minute, and has nothing to restore. */
const isFirstVisit = () => !location.hash && hasStoredNothing();

/** What a link opens, by the part of its fragment that selects it. */
const LINKED = {
  lesson: 'the lesson',
  lessons: 'the lessons',
  example: 'the scene',
  scene: 'the scene',
  lecture: 'the lecture',
  practice: 'the practice questions',
  assignment: 'the assignment',
  problem: 'the problem',
  homework: 'the homework form',
  marks: 'the marking page',
  receipt: 'the receipt',
  run: 'the shared run',
  z: 'the shared run',
};

const isFramed = window !== parent;
document.documentElement.toggleAttribute('data-framed', isFramed);

/** Returns true if the browser has the newest features that the page needs. The README names the versions. */
const isNewEnough = () =>
  'popover' in HTMLElement.prototype && CSS.supports('selector(:has(a))') && CSS.supports('selector(&)');

// People who write a link by hand often put `?` where `#` belongs.
if (/^\?(preset|nodes|[nrw]|example|scene|lesson|story|view|embed)=/i.test(location.search)) {
  try {
    const parts = [location.search, location.hash].filter(Boolean).map((part) => part.slice(1));
    history.replaceState(null, '', `${location.pathname}#${parts.join('&')}`);
  } catch {
    // A sandboxed frame can't change its address.
  }
}

// Following a link in a frame would add to the host's history. Pass such links to the app instead.
if (isFramed) {
  addEventListener('click', (event) => {
    const link = event.target.closest?.('a[href^="#"]');
    if (!link || event.defaultPrevented || event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    dispatchEvent(new HashChangeEvent('hashchange', { newURL: link.href }));
  });
}

// A figure stops playing once its host scrolls it away or shows another slide. src/ui/app/embed.rs listens.
if (isFramed) {
  new IntersectionObserver((changes) => {
    if (!changes.at(-1).isIntersecting) dispatchEvent(new Event('quorumscope-out-of-view'));
  }).observe(document.documentElement);
}

const ownAddress = document.currentScript.src;

/**
 * Returns true if a loaded file came from the network, and not from the cache.
 * @param {string} address
 * @returns {boolean}
 */
const wasDownloaded = (address) => {
  const [file] = performance.getEntriesByName(address);
  return file?.transferSize > file?.encodedBodySize;
};

/**
 * Returns the name of the lesson that the address opens at its first step.
 * @returns {string | undefined}
 */
const lessonName = () => location.hash.match(/^#lesson=([a-z-]+)(&step=1)?$/)?.[1];

const meta = (name) => document.querySelector(`meta[name=${name}]`)?.content;

/** Starts the names of this site's caches. www/service-worker.js builds the same names. */
const cachePrefix = () => `quorumscope ${new URL('.', location.href)} `;

/**
 * Returns the files that the service worker has stored, or nothing if none controls this page.
 * @param {string[]} files
 * @returns {Promise<string[] | undefined>}
 */
const findStored = async (files) => {
  try {
    if (!navigator.serviceWorker.controller) return undefined;
    const copies = await Promise.all(files.map((file) => caches.match(file, { ignoreVary: true })));
    return files.filter((_, place) => copies[place]);
  } catch {
    // Insecure origins and sandboxed frames have no service worker.
    return undefined;
  }
};

/**
 * Chooses between the program's two forms. Three parts suit the first minute and a lesson, and two suit any other link.
 * A browser that has been here before takes what it has cached.
 * @param {string} workbench the address of the first of the two parts
 * @param {string[] | undefined} stored the first parts that the service worker has
 * @returns {boolean}
 */
const takesTwoParts = (workbench, stored) => {
  if (stored?.length) return stored.includes(workbench);
  // The name lacks the prefix of the user's data, because it doesn't end a first visit.
  const name = 'quorumscope-two-parts';
  const isNewHere = !isFramed && (Boolean(stored) || wasDownloaded(ownAddress));
  const suitsThree = !location.hash || Boolean(lessonName());
  try {
    if (isNewHere && suitsThree) localStorage.removeItem(name);
    if (isNewHere && !suitsThree) localStorage.setItem(name, workbench);
    return localStorage.getItem(name) === workbench;
  } catch {
    return false;
  }
};

/**
 * Requests the first part of the program, or all of it if the build isn't split.
 * @returns {Promise<{ response: Promise<Response>, parts: string[], hasTwoParts: boolean, stored?: string[] }>}
 */
const requestProgram = async () => {
  const { content: first, dataset: { compression } } = document.querySelector('[name=program-wasm]');
  const workbench = meta('program-workbench');
  const stored = workbench && (await findStored([first, workbench]));
  const hasTwoParts = Boolean(workbench) && takesTwoParts(workbench, stored);
  const parts = hasTwoParts ? [workbench, meta('program-rest')] : [first, ...(meta('program-parts')?.split(' ') ?? [])];
  // The browser compiles the wasm as it downloads, and caches the code for the next visit.
  const inflate = ({ body }) =>
    new Response(body.pipeThrough(new DecompressionStream(compression)), { headers: { 'Content-Type': 'application/wasm' } });
  return { response: compression ? fetch(parts[0]).then(inflate) : fetch(parts[0]), parts, hasTwoParts, stored };
};

const isGuest = () => isFramed || /[#&]embed=1(&|$)/i.test(location.hash);

/**
 * Tells the service worker which release this tab runs, and holds a lock that keeps other tabs from deleting its cache.
 * @returns {Promise<void>}
 */
const holdRelease = async () => {
  const list = meta('offline')?.split(' ')[1];
  try {
    if (!list) return;
    navigator.serviceWorker.addEventListener('message', ({ ports }) => ports[0]?.postMessage(cachePrefix() + list));
    await navigator.locks.request(cachePrefix() + list, { mode: 'shared' }, () => new Promise(() => {}));
  } catch {
    // Insecure origins and sandboxed frames have neither.
  }
};

/**
 * Stores the release once the page is idle. Only a release build in dist/ has the tag.
 * @param {string[]} program the parts that have loaded
 * @returns {void}
 */
const storeWhenIdle = (program) => {
  const [script, list] = meta('offline')?.split(' ') ?? [];
  if (!script || isGuest() || !('serviceWorker' in navigator)) return;
  // The browser may have cached an error in its place. A failed import can be repeated only under another address.
  const loadAgain = () => fetch(script, { cache: 'reload', mode: 'same-origin' }).then((file) => file.blob()).then(() => import(`./${script}#again`));
  const store = () =>
    import(`./${script}`)
      .catch(loadAgain)
      .then(({ storeFromApp }) => storeFromApp({ prefix: cachePrefix(), list }, program))
      .catch(console.warn);
  // Safari has no idle callback.
  if (window.requestIdleCallback) requestIdleCallback(store, { timeout: 5_000 });
  else setTimeout(store, 1_000);
};

const UNFINISHED = 'quorumscope-unfinished-download';

/**
 * Returns true if the program is probably cached. A cached script isn't enough, because the last visit may have ended
 * during the download. So a download stays noted until the program has loaded.
 * @param {string} script the address of the program's script, which has loaded
 * @returns {boolean}
 */
const checkCache = (script) => {
  if (hasStoredNothing()) return false;
  try {
    if (wasDownloaded(script)) localStorage.setItem(UNFINISHED, 'true');
    return !localStorage.getItem(UNFINISHED);
  } catch {
    return !wasDownloaded(script);
  }
};

/** @returns {void} */
const noteLoaded = () => {
  try {
    localStorage.removeItem(UNFINISHED);
  } catch {
    // Without storage, nothing was noted.
  }
};

const boot = () => {
  const notice = document.querySelector('[data-boot]');
  const message = document.querySelector('[data-boot-message]');
  const glue = document.getElementById('program-glue');
  const progress = document.querySelector('[data-boot-progress]');

  const explain = (sentence, detail) => {
    progress.hidden = true;
    message.setAttribute('role', 'alert');
    message.textContent = detail ? `${sentence} (${detail})` : sentence;
    // If the app failed during its first render, it has already removed the notice.
    if (!notice.isConnected) document.body.prepend(notice);
  };

  const add = (parent, name, className, text) => {
    const element = document.createElement(name);
    element.className = className;
    element.textContent = text;
    return parent.appendChild(element);
  };

  // The app stores its last run and any panic message on `window`. A crash without a message is a wasm
  // trap, such as running out of memory.
  const stopped = (error) => {
    if (document.getElementById('crash')) return;
    const main = add(document.body, 'main', 'crash', '');
    main.id = 'crash';
    main.dataset.testid = 'crash';
    const banner = add(main, 'section', '', '');
    banner.setAttribute('role', 'alert');
    add(banner, 'h1', 'crash-title', 'Quorumscope has crashed because of a bug.');
    const run = String(window.lastRun || '');
    const then = isFramed ? 'Reloading starts over.' : 'Reload the page to continue where you left off.';
    const saved = `You can still save your run. ${then}`;
    add(banner, 'p', '', run ? saved : 'Reload the page to start over.');
    add(banner, 'code', 'crash-code', window.lastWords || error);
    if (run) {
      const save = add(banner, 'a', 'button', 'Save the run');
      save.download = 'quorumscope-run.json';
      save.href = URL.createObjectURL(new Blob([run.slice(run.indexOf('{'))], { type: 'application/json' }));
    }
    const reload = add(banner, 'button', 'button is-primary', 'Reload');
    reload.addEventListener('click', () => {
      location.reload();
    });
    // The rest of the page no longer responds, so disable it.
    for (const page of document.querySelectorAll('.page')) page.setAttribute('inert', '');
  };

  if (typeof WebAssembly !== 'object') {
    explain("Quorumscope needs WebAssembly, but it's unsupported or turned off in this browser.");
    return;
  }

  if (!isNewEnough()) {
    explain('This browser is too old for Quorumscope. Use Chrome or Edge 117, Firefox 125, Safari 17, or newer.');
    return;
  }

  const linked = location.hash.slice(1).split('&').map((part) => part.split('=')[0]).find((name) => Object.hasOwn(LINKED, name));
  message.textContent = linked ? `Loading ${LINKED[linked]}…` : 'Loading…';
  // A split build shows the bar only when it counts, because the animation slows the start.
  progress.hidden = Boolean(meta('program-workbench'));

  // Ignore errors from extensions and other scripts.
  const [glueFile] = (glue.href ?? location.href).split('#');
  const isOurs = (error, file) => error instanceof WebAssembly.RuntimeError || file?.split('#')[0] === glueFile;
  addEventListener('error', (event) => {
    if (event.error && isOurs(event.error, event.filename)) stopped(event.error);
  });
  addEventListener('unhandledrejection', (event) => {
    if (isOurs(event.reason)) stopped(event.reason);
  });

  // The app measures its layout, so wait for each style sheet to load or fail.
  const whenSettled = (link) =>
    link.sheet ||
    new Promise((resolve) => {
      link.addEventListener('load', resolve);
      link.addEventListener('error', resolve);
    });
  const styles = [...document.querySelectorAll('link[rel=stylesheet]')].map(whenSettled);
  // It also measures text, so wait up to three seconds for the preloaded font.
  const seconds = new Promise((resolve) => setTimeout(resolve, 3_000));
  const font = Promise.all(styles).then(() =>
    Promise.race([document.fonts.load('1em "Inter Subset"').catch(console.warn), seconds]),
  );

  // Each open tab holds a shared lock, which lets new tabs detect it. Frames and figures store no run.
  const tabs = async () => {
    if (isGuest()) return;
    try {
      const { held } = await navigator.locks.query();
      const isOther = held.some((lock) => lock.name === 'quorumscope.tab');
      document.documentElement.toggleAttribute('data-other-tabs', isOther);
      navigator.locks.request('quorumscope.tab', { mode: 'shared' }, () => new Promise(() => {})).catch(console.warn);
    } catch {
      // Locks are unavailable on insecure origins and in sandboxed frames. Assume this is the only tab.
    }
  };

  const requested = requestProgram();
  const canDraw = Promise.all([tabs(), font]);
  holdRelease();
  // Only a split build has `startInParts`, from www/split/loader.js.
  const start = async (program) => {
    const { response, parts, hasTwoParts, stored } = await requested;
    if (!program.startInParts) return canDraw.then(() => program.default({ module_or_path: response }));
    const isStored = stored?.length > 0;
    const isCached = stored ? isStored : checkCache(glue.href);
    return program.startInParts({ response, later: parts.slice(1), hasTwoParts, canDraw, isFirstVisit, hasStoredNothing, lessonName, isCached, isStored });
  };
  // The single file has the module inline (build/assemble.rs).
  const inlined = async () => {
    if (!glue.program) await new Promise((resolve) => glue.addEventListener('quorumscope-evaluated', resolve));
    return glue.program;
  };
  const program = glue.href ? import(glue.href) : inlined();
  Promise.all([requested, program.then(start), requested.then(({ response }) => response)])
    .then(([{ parts }]) => {
      noteLoaded();
      storeWhenIdle(parts);
    })
    .catch((error) => {
      console.error(error);
      if (window.lastRun || window.lastWords) return stopped(error);
      explain(
        "Couldn't start Quorumscope: part of the page didn't load, or this browser is too old. Reload to try again.",
        error && error.message,
      );
    });
};

// Wait only for the document. A deferred script would also wait for the style sheets, delaying the wasm.
if (document.readyState === 'loading') addEventListener('DOMContentLoaded', boot);
else boot();
