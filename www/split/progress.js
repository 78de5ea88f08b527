// Fills the loading page's bar as the program arrives. See docs/contributing/performance.md.
/* exported showProgress */

/**
 * Returns a function that counts a response's bytes toward the bar, and hands the response on. The build records the
 * total, because `Content-Length` counts compressed bytes and a body yields plain ones.
 * @param {'parts-bytes' | 'workbench-bytes' | 'two-parts-bytes'} name of the tag with the total
 * @returns {(response: Response) => Response}
 */
function showProgress(name) {
  const total = Number(document.querySelector(`meta[name=${name}]`)?.getAttribute('content'));
  const row = document.querySelector('[data-boot-progress]');
  const bar = row?.querySelector('progress');
  const label = bar?.nextElementSibling;
  if (!total || !row || !bar || !label) return (response) => response;
  bar.max = 100;
  bar.value = 0;
  row.removeAttribute('hidden');
  let received = 0;
  /** @type {(chunk: Uint8Array) => void} */
  const write = (chunk) => {
    received += chunk.length;
    const percent = Math.floor((100 * received) / total);
    if (percent === bar.value) return;
    bar.value = percent;
    label.textContent = `${bar.value}%`;
  };
  return (response) => {
    // Count a clone, because browsers cache compiled code only for the original. Its reader reports any failure.
    if (response.ok) response.clone().body?.pipeTo(new WritableStream({ write })).catch(() => {});
    return response;
  };
}
