// Starts a program that comes in two or three parts. `cargo xtask dist` appends the files of this folder to
// wasm-bindgen's module, which defines the `__wbg_` functions. See docs/contributing/performance.md.

const RETRY_MS = 2_000;

async function compilePart(address, count, cache = 'default') {
  const response = await fetch(address, { cache }).then(count);
  if (!response.ok) throw new Error(`${response.status} for ${response.url}`);
  // Streaming needs the right type, which some hosts don't send.
  if (response.headers.get('Content-Type') === 'application/wasm') return WebAssembly.compileStreaming(response);
  return WebAssembly.compile(await response.arrayBuffer());
}

/** Loads synchronously, as a fallback for calls the rehearsal missed. A Wasm call cannot await a promise. */
function compilePartBlocking(address) {
  const request = new XMLHttpRequest();
  request.open('GET', address, false);
  // A blocking request returns only text. This encoding keeps each byte in a character's low bits.
  request.overrideMimeType('text/plain; charset=x-user-defined');
  request.send();
  const text = request.responseText;
  const bytes = new Uint8Array(text.length);
  for (let at = 0; at < text.length; at += 1) bytes[at] = text.charCodeAt(at);
  return new WebAssembly.Module(bytes);
}

/**
 * Instantiates the first part. Returns functions that start it, and that link a list of the later parts. `later` has
 * their addresses, in the order in which they have to be linked.
 */
async function instantiateFirstPart(response, later) {
  const linked = [];
  // Each part imports from the one before it, and replaces placeholders in the function table.
  const link = (parts) => {
    for (const part of parts.slice(linked.length)) {
      linked.push(new WebAssembly.Instance(part, { primary: (linked.at(-1) ?? instance).exports, placeholder }));
    }
  };
  const placeholderFor = (_, slot) => (...values) => {
    performance.mark('quorumscope-blocked', { detail: slot });
    link(later.map((address, at) => linked[at] ?? compilePartBlocking(address)));
    return instance.exports.table.get(Number(slot))(...values);
  };
  const placeholder = new Proxy({}, { get: placeholderFor });
  const { instance, module } = await __wbg_load(await response, { ...__wbg_get_imports(), placeholder });
  return { link, isComplete: () => linked.length === later.length, start: () => __wbg_finalize_init(instance, module) };
}

async function untilLoaded(address, onFailure) {
  // A retry skips the browser's cache, which may have kept the error.
  for (let cache = 'default'; ; cache = 'reload') {
    try {
      return await compilePart(address, undefined, cache);
    } catch (error) {
      console.warn(error);
      onFailure();
      await new Promise((resolve) => setTimeout(resolve, RETRY_MS));
    }
  }
}

/** Starts the program once `canDraw` resolves. `response` is the promise of its first part. */
export async function startInParts({ response, later, hasTwoParts, canDraw, isFirstVisit, hasStoredNothing, lessonName, isCached, isStored }) {
  showPoster();
  // Counting would only slow down a load from the cache.
  const counter = (total) => (isCached ? undefined : showProgress(total));
  const load = (part) => Promise.all([instantiateFirstPart(part, later), canDraw]).then(([first]) => first);
  const lesson = linkedLesson(lessonName());
  const startsEarly = hasTwoParts ? !isCached && isRehearsedLink(location.hash) : isFirstVisit() || lesson;
  // Stored parts are all linked first. A blocking request bypasses the service worker, so it would fail offline.
  if (isStored || !startsEarly) {
    const count = counter(hasTwoParts ? 'two-parts-bytes' : 'parts-bytes');
    return startWhole(load(response.then(count)), later, count);
  }
  const loading = load(hasTwoParts ? response.then(counter('workbench-bytes')) : response);
  const status = document.body.appendChild(document.createElement('p'));
  status.className = 'loading-status';
  status.setAttribute('role', 'status');
  const onWait = () => {
    status.textContent ||= 'Still loading. Your action will run in a moment.';
  };
  const onFailure = () => {
    status.textContent = "Couldn't load the rest of the page. Check your connection, or reload.";
  };
  const tell = { onWait, onFailure, clear: () => status.replaceChildren() };
  try {
    if (hasTwoParts) await startWorkbench(loading, later, tell);
    else if (lesson) await startLesson(loading, later, tell, lesson, () => hasStoredNothing() && lessonName() === lesson.name);
    else await startEarly(loading, later, tell, isFirstVisit);
  } finally {
    status.remove();
  }
}

async function startWhole(loading, later, count) {
  const [first, ...parts] = await Promise.all([loading, ...later.map((address) => compilePart(address, count))]);
  first.link(parts);
  first.start();
}

/** Runs the workbench's part alone, then adds the rest. */
async function startWorkbench(loading, later, { onWait, onFailure }) {
  const first = await loading;
  // The address may have changed while the first part loaded.
  if (!isRehearsedLink(location.hash)) return startWhole(loading, later);
  const releaseInput = holdInput(onWait, () => false, isRehearsedInput);
  first.start();
  // Yew draws in a microtask. If the run made a call that no rehearsal did, the rest has loaded by then.
  await Promise.resolve();
  if (!first.isComplete()) first.link([await untilLoaded(later[0], onFailure)]);
  performance.mark('quorumscope-loaded');
  await releaseInput();
}

/** Shows the picture, then runs the first part alone, then adds the others. */
async function startEarly(loading, later, { onWait, onFailure, clear }, isFirstVisit) {
  const picture = showPicture(onWait);
  const first = await loading.finally(picture.remove);
  clear();
  // The address or the storage may have changed while the first part loaded.
  if (!isFirstVisit()) return startWhole(loading, later);
  const releaseInput = holdInput(onWait, (control) => control.matches('[data-early] button'));
  // Request them now so that they download during the first render.
  const [lesson, second] = later.map((address) => untilLoaded(address, onFailure));
  first.start();
  await picture.replay();
  // The lesson part is smaller, so it links while the second still downloads.
  first.link([await lesson]);
  first.link([await lesson, await second]);
  performance.mark('quorumscope-loaded');
  await releaseInput();
}

/**
 * Shows the lesson's card, then plays its first step with the lesson part, then adds the second. Stored data runs
 * code that no rehearsal did, so then the card stays until all parts are there.
 */
async function startLesson(loading, later, { onWait, onFailure, clear }, lesson, isRehearsed) {
  const card = showLessonCard(lesson, onWait);
  const request = (at) => untilLoaded(later[at], onFailure);
  // A step that needn't wait for the second part gets the connection to itself.
  let second = isRehearsed() ? undefined : request(1);
  try {
    const [first, part] = await Promise.all([loading, request(0)]);
    second ??= request(1);
    first.link(isRehearsed() ? [part] : [part, await second]);
    clear();
    let presses = 0;
    const releaseInput = isRehearsed() && holdInput(onWait, (control) => control.id === 'lesson-onward' && ++presses === 1);
    const handedOver = card.handOver();
    first.start();
    first.link([part, await second]);
    // If the lesson's file didn't load, the page says so under the card.
    await Promise.race([handedOver, new Promise((resolve) => setTimeout(resolve, RETRY_MS))]);
    performance.mark('quorumscope-loaded');
    if (releaseInput) await releaseInput();
  } finally {
    card.remove();
  }
}
