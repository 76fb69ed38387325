// Reopens a page's folds after a reload, and when the reader comes back to it.
const folds = [...document.querySelectorAll<HTMLDetailsElement>('details[id]')];
const { openFolds = [] } = (history.state ?? {}) as { readonly openFolds?: readonly string[] };

function remember(): void {
  history.replaceState({ openFolds: folds.filter(({ open }) => open).map(({ id }) => id) }, '');
}

for (const fold of folds) {
  fold.open ||= openFolds.includes(fold.id);
  fold.addEventListener('toggle', remember);
}

export {};
