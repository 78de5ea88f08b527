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
