// Shows a scene's question and opening picture above the progress bar. src/app/lectures/poster.rs draws them at build
// time. See docs/contributing/performance.md.
/* exported showPoster */

/** @typedef {{ view: string, width: number, height: number, description: string, light: string, dark: string }} PosterPicture */
/** @typedef {{ question: string, view: string, projected_view: string, pictures: PosterPicture[] }} Poster */

/**
 * Returns the poster's file and the link's options, if the address certainly opens a scene at its start.
 * @returns {{ file: string, options: URLSearchParams } | undefined}
 */
function linkedPoster() {
  const [visit] = /** @type {PerformanceNavigationTiming[]} */ (performance.getEntriesByType('navigation'));
  // A reload returns to where the playhead was.
  if (visit?.type === 'reload') return undefined;
  const parts = location.hash.slice(1).replaceAll('&amp;', '&').toLowerCase().split('&');
  const rest = parts.filter((part) => part && !/^(theme|present|embed|view)=/.test(part)).join('&');
  const link = rest.replace(/^scene=/, 'example=').replace(/^lecture=(?=&|$)/, 'lecture').replace(/^lecture$/, 'lecture&part=1');
  const entries = document.querySelector('meta[name=posters]')?.getAttribute('content')?.split(' ') ?? [];
  const file = entries.map((entry) => entry.split(',')).find((entry) => entry.includes(link, 1))?.[0];
  return file ? { file, options: new URLSearchParams(parts.join('&')) } : undefined;
}

/**
 * @param {'theme' | 'size'} name
 * @returns {string | null}
 */
function storedSetting(name) {
  try {
    return localStorage.getItem(`quorumscope.${name}`);
  } catch {
    return null;
  }
}

/**
 * Keeps the picture in `image` that suits its box and the theme.
 * @param {HTMLImageElement} image
 * @param {PosterPicture[]} pictures
 * @returns {void}
 */
function fitPoster(image, pictures) {
  /** @type {(picture: PosterPicture) => number} */
  const distance = ({ width, height }) => Math.hypot(Math.log(width / image.clientWidth), Math.log(height / image.clientHeight));
  const fit = () => {
    if (!image.isConnected) return;
    const [nearest] = pictures.sort((a, b) => distance(a) - distance(b));
    const svg = getComputedStyle(image).colorScheme === 'dark' ? nearest.dark : nearest.light;
    image.alt = nearest.description;
    image.src = `data:image/svg+xml,${encodeURIComponent(svg)}`;
  };
  new ResizeObserver(fit).observe(image);
  matchMedia('(prefers-color-scheme: dark)').addEventListener('change', fit);
}

/**
 * Makes room for the linked scene's poster at once, so that the bar stays in place when it arrives. The program's
 * first render removes it.
 * @returns {void}
 */
function showPoster() {
  const linked = linkedPoster();
  const notice = document.querySelector('[data-boot]');
  if (!linked || !notice) return;
  const { file, options } = linked;
  const theme = options.getAll('theme').find((name) => /^(light|dark|system)$/.test(name));
  document.documentElement.dataset.theme = theme ?? storedSetting('theme') ?? 'system';
  const room = Object.assign(document.createElement('div'), { className: 'poster' });
  notice.prepend(room);
  /** @type {(poster: Poster) => void} */
  const show = (poster) => {
    const isProjected = options.getAll('present').includes('1') || storedSetting('size') === 'projector';
    const asked = options.get('view') ?? poster.view;
    // The presenter view opens after the scene, and then also replaces its usual view if the link names that.
    const follows = !options.has('view') || (asked === poster.view && storedSetting('size') !== 'projector');
    const view = isProjected && follows ? poster.projected_view : asked;
    const pictures = poster.pictures.filter((picture) => picture.view === view);
    room.append(Object.assign(document.createElement('h1'), { textContent: poster.question }));
    if (pictures.length > 0) fitPoster(room.appendChild(new Image()), pictures);
  };
  const remove = () => room.remove();
  addEventListener('hashchange', remove, { once: true });
  fetch(file, { priority: 'high' }).then((response) => response.json()).then(show).catch(remove);
}
