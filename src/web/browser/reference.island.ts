// Follows a link's fragment in the API reference. It opens the entry, which not every browser does by itself.
// A name that is not on this page, as in `/docs#NotOnRoll`, goes to the server, which knows where it is explained.
function followFragment(): void {
  const fragment = location.hash.slice(1);
  const target = document.getElementById(fragment);
  const name = fragment.split('/').pop();
  if (!target && name) return location.replace(`/docs/${name}`);
  for (let fold = target?.closest('details'); fold; fold = fold.parentElement?.closest('details')) fold.open = true;
  target?.scrollIntoView();
}

followFragment();
addEventListener('hashchange', followFragment);
// The list of pages is longer than a small screen.
const contents = document.getElementById('contents');
const current = contents?.querySelector<HTMLElement>('[aria-current]');
if (contents && current) contents.scrollTop = current.offsetTop - contents.clientHeight / 2;

export {};
