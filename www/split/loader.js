// Starts a program that comes in two parts. `cargo xtask dist` appends the files of this folder to
// wasm-bindgen's module, which defines the `__wbg_` functions. It also defines SECOND_PART, a file name.
// See docs/first-load.md.

const RETRY_MS = 2_000;
const secondAddress = new URL(SECOND_PART, import.meta.url);

async function compilePart(address = secondAddress) {
  const response = await fetch(address);
  if (!response.ok) throw new Error(`${response.status} for ${response.url}`);
  // Streaming needs the right type, which some hosts don't send.
  if (response.headers.get('Content-Type') === 'application/wasm') return WebAssembly.compileStreaming(response);
  return WebAssembly.compile(await response.arrayBuffer());
}

/** Loads synchronously, as a fallback for calls the rehearsal missed. A Wasm call cannot await a promise. */
function compileSecondPartBlocking() {
  const request = new XMLHttpRequest();
  request.open('GET', secondAddress, false);
  // A blocking request returns only text. This encoding keeps each byte in a character's low bits.
  request.overrideMimeType('text/plain; charset=x-user-defined');
  request.send();
  return new WebAssembly.Module(Uint8Array.from(request.responseText, (byte) => byte.charCodeAt(0)));
}

/** Instantiates the first part. Returns functions that start it, and that add the second part. */
async function instantiateFirstPart(response) {
  let isLinked = false;
  // A later part replaces the placeholders in the function table.
  const add = (part) => new WebAssembly.Instance(part, { primary: instance.exports });
  const link = (second) => {
    if (!isLinked) add(second);
    isLinked = true;
  };
  const placeholderFor = (_, slot) => (...values) => {
    performance.mark('quorumscope-blocked', { detail: slot });
    link(compileSecondPartBlocking());
    return instance.exports.table.get(Number(slot))(...values);
  };
  const placeholder = new Proxy({}, { get: placeholderFor });
  const { instance, module } = await __wbg_load(await response, { ...__wbg_get_imports(), placeholder });
  return { add, link, start: () => __wbg_finalize_init(instance, module) };
}

async function untilLoaded(onFailure) {
  for (;;) {
    try {
      return await compilePart();
    } catch (error) {
      console.warn(error);
      onFailure();
      await new Promise((resolve) => setTimeout(resolve, RETRY_MS));
    }
  }
}

/** Starts the program once `canDraw` resolves. `response` is the promise of its first part. */
export async function startInParts({ response, canDraw, isFirstVisit, hasStoredNothing }) {
  const loading = Promise.all([instantiateFirstPart(response), canDraw]).then(([first]) => first);
  const lesson = hasStoredNothing() && linkedLesson();
  if (!isFirstVisit() && !lesson) return startWhole(loading);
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
    if (lesson) await startLesson(loading, tell, lesson, () => hasStoredNothing() && linkedLesson() === lesson);
    else await startEarly(loading, tell, isFirstVisit);
  } finally {
    status.remove();
  }
}

async function startWhole(loading) {
  const [first, second] = await Promise.all([loading, compilePart()]);
  first.link(second);
  first.start();
}

/** Shows the picture, then runs the first part alone, then adds the second. */
async function startEarly(loading, { onWait, onFailure, clear }, isFirstVisit) {
  const picture = showPicture(onWait);
  const first = await loading.finally(picture.remove);
  clear();
  // The address or the storage may have changed while the first part loaded.
  if (!isFirstVisit()) return startWhole(loading);
  const releaseInput = holdInput(onWait, (control) => control.matches('[data-early] button'));
  // Request it now so that it downloads during the first render.
  const second = untilLoaded(onFailure);
  first.start();
  await picture.replay();
  first.link(await second);
  performance.mark('quorumscope-loaded');
  await releaseInput();
}

/** Shows the lesson's card, then plays its first step with the lesson's own part, then adds the second. */
async function startLesson(loading, { onWait, onFailure, clear }, lesson, isStillLinked) {
  const card = showLessonCard(lesson, onWait);
  const parts = Promise.all([loading, compilePart(new URL(lesson.dataset.part, import.meta.url))]);
  const [first, part] = await parts.catch(() => []);
  clear();
  if (!part || !isStillLinked()) {
    card.remove();
    return startWhole(loading);
  }
  let presses = 0;
  const releaseInput = holdInput(onWait, (control) => control.id === 'lesson-onward' && ++presses === 1);
  const hasTrapped = watchForTraps(onWait);
  const second = untilLoaded(onFailure);
  first.add(part);
  const handedOver = card.handOver();
  try {
    first.start();
  } catch (error) {
    reportError(error);
  }
  const whole = await second;
  if (hasTrapped()) return location.reload();
  first.link(whole);
  // If the lesson's file didn't load, the page says so under the card.
  await Promise.race([handedOver, new Promise((resolve) => setTimeout(resolve, RETRY_MS))]);
  card.remove();
  performance.mark('quorumscope-loaded');
  await releaseInput();
}
