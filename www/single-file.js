// In the single file, `?read=guide` shows that article in place of the app. A blob wouldn't do: if the file is on disk,
// Chromium follows none of a blob's links.
{
  // A course system may need the query that it gave the file.
  const app = location.href.split('#')[0].replace(/[?&]read=\w+/, '');
  /** @param {string} [name] of an article */
  const addressOf = (name) => (name ? `${app}${app.includes('?') ? '&' : '?'}read=${name}` : app);
  for (const link of document.querySelectorAll('link[data-article]')) link.setAttribute('href', addressOf(link.id.split('.')[0]));

  const article = document.getElementById(`${new URLSearchParams(location.search).get('read')}.html`)?.dataset.article;
  if (article) {
    const linked = article.replace(/href="(?:\.\/|(\w+)\.html)/g, (_, name) => `href="${addressOf(name).replaceAll('&', '&amp;')}`);
    // The open template takes the rest of the file, so the app neither shows nor runs.
    document.write(`${linked}<template>`);
  }
}
