// A frozen page never answers its driver, not even to take a picture or to close.

/** A page answers within a second or two, even on a busy machine. */
const ANSWER_MS = 30_000;

/**
 * Makes a visit's methods fail if the page stops answering. From then on, they all fail at once.
 * @template {object} Visit
 * @param {Visit} visit
 * @returns {Visit}
 */
export function failingOnFreeze(visit) {
  let freeze;
  const frozen = new Promise((_, reject) => {
    freeze = reject;
  });
  const guarded = (name) => async (...parts) => {
    const error = new Error(`the page froze: no answer to ${name} for ${ANSWER_MS / 1_000} s`);
    const timer = setTimeout(freeze, ANSWER_MS, error);
    try {
      return await Promise.race([frozen, visit[name](...parts)]);
    } finally {
      clearTimeout(timer);
    }
  };
  return new Proxy(visit, { get: (_, name) => (typeof visit[name] === 'function' ? guarded(name) : visit[name]) });
}
