// Reopens a page's folds after a reload, and when the reader comes back to it. Opens one that a link leads to.
const listFolds = () => [...document.querySelectorAll<HTMLDetailsElement>('details[id]')];
const { openFolds = [] } = (history.state ?? {}) as { readonly openFolds?: readonly string[] };

function remember(): void {
  history.replaceState({ openFolds: listFolds().flatMap(({ open, id }) => (open ? id : [])) }, '');
}

for (const fold of listFolds()) fold.open ||= openFolds.includes(fold.id);
function openTarget(): void {
  for (const fold of listFolds()) fold.open ||= location.hash === `#${fold.id}`;
}
openTarget();
addEventListener('hashchange', openTarget);
// Listens on the document, because an update may replace a fold. The event does not bubble, so it is captured.
document.addEventListener('toggle', remember, { capture: true });

export {};
