// Gives an article the theme that the visitor chose in the app. Paper is always light.
{
  const { dataset } = document.documentElement;
  const showChosenTheme = () => {
    try {
      dataset.theme = localStorage.getItem('quorumscope.theme') ?? '';
    } catch {
      // Without storage, the system decides.
      dataset.theme = '';
    }
  };
  showChosenTheme();
  addEventListener('beforeprint', () => (dataset.theme = 'light'));
  addEventListener('afterprint', showChosenTheme);
}

// Stores the release for offline use once the article is idle, as www/boot.js does for the app. Only a release build
// in dist/ has the tag.
addEventListener('load', () => {
  const [script, list, article] = document.querySelector('meta[name=offline]')?.getAttribute('content')?.split(' ') ?? [];
  if (!script || window !== parent || !('serviceWorker' in navigator)) return;
  const release = { prefix: `quorumscope ${new URL('.', location.href)} `, list };
  const store = () => import(`./${script}`).then(({ storeFromArticle }) => storeFromArticle(release, article)).catch(console.warn);
  // Safari has no idle callback.
  if (typeof requestIdleCallback === 'function') requestIdleCallback(store, { timeout: 5_000 });
  else setTimeout(store, 1_000);
});
