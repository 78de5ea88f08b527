// Touch input that Playwright has no call for.

/** Moves a fingertip in a straight line. It has a size, so the browser may snap it to a nearby control. */
export async function swipe(page, from, to) {
  const protocol = await page.context().newCDPSession(page);
  const touch = (type, share) => {
    const [x, y] = ['x', 'y'].map((axis) => from[axis] + (to[axis] - from[axis]) * share);
    return protocol.send('Input.dispatchTouchEvent', { type, touchPoints: [{ x, y, radiusX: 12, radiusY: 12 }] });
  };
  await touch('touchStart', 0);
  for (let part = 1; part <= 20; part += 1) await touch('touchMove', part / 20);
  await protocol.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
}
