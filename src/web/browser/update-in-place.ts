// Brings the parts of a page marked `data-live="in-place"` up to date, without disturbing its reader.
import { fetchPage, isUpgraded } from './fetch-page.ts';

/** The shortest time between two updates. */
const PAUSE_MS = 5_000;

let isStale = false;
let isRunning = false;

export const findLiveParts = (page: Document): Element[] => [...page.querySelectorAll('[data-live="in-place"]')];

const isWrittenIn = (node: Node): boolean =>
  node instanceof Element &&
  [...node.querySelectorAll<HTMLInputElement>('textarea, input.f')].some(
    (field) => field.value !== field.defaultValue || field === document.activeElement,
  );

const hasTicks = (form: HTMLFormElement): boolean =>
  [...form.querySelectorAll('input')].some((box) => box.checked !== box.defaultChecked);

const isSameTag = (shown: Node, fresh: Node): boolean => shown.cloneNode().isEqualNode(fresh.cloneNode());

/** Ticks are kept as long as their form is offered: a ballot must go once its vote is over. */
const isBeingFilledIn = (shown: Node, fresh: Node): boolean =>
  shown instanceof HTMLFormElement && (isWrittenIn(shown) || (hasTicks(shown) && isSameTag(shown, fresh)));

/** Replaces only what differs, so that focus, selections and scroll positions survive. Nothing typed is replaced. */
function patch(shown: ChildNode, fresh: ChildNode): void {
  if (shown.isEqualNode(fresh) || isBeingFilledIn(shown, fresh)) return;
  const before = [...shown.childNodes];
  const after = [...fresh.childNodes];
  if (before.length === after.length && isSameTag(shown, fresh))
    for (const [index, child] of before.entries()) patch(child, after[index] as ChildNode);
  else if (!isWrittenIn(shown)) shown.replaceWith(fresh);
}

const nameOf = (fold: Element): string => fold.id || fold.className;

function keepFoldsOpen(shown: Element, fresh: Element): void {
  const open = [...shown.querySelectorAll('details[open]')].map(nameOf);
  for (const fold of fresh.querySelectorAll('details')) fold.open = open.includes(nameOf(fold));
}

/** Typing holds back only its own part, so there is nothing to fetch if that is the only one. */
const mustWait = (): boolean =>
  document.hidden || findLiveParts(document).every((part) => part.querySelector('input.f:focus'));

/** Returns false if it has to be tried again. */
async function update(): Promise<boolean> {
  if (mustWait()) return false;
  const { status, responseXML: page } = await fetchPage(location.href);
  if (status !== 200 || !page || mustWait()) return false;
  const shown = findLiveParts(document);
  const fresh = findLiveParts(page);
  // If the sign-in has ended, the frame is out of date too.
  const isOtherReader = page.body.dataset['reader'] !== document.body.dataset['reader'];
  if (isUpgraded(page) || isOtherReader || fresh.length !== shown.length) {
    if (isWrittenIn(document.body)) return false;
    location.reload();
    return true;
  }
  for (const [index, part] of shown.entries()) {
    keepFoldsOpen(part, fresh[index] as Element);
    patch(part, fresh[index] as Element);
  }
  // What is around a field in use may have been left as it was.
  return !shown.some(isWrittenIn);
}

/** Updates at once, or after the pause that follows the last update. */
export async function updateInPlace(): Promise<void> {
  isStale = true;
  if (isRunning) return;
  isRunning = true;
  while (isStale) {
    isStale = false;
    if (!(await update())) isStale = true;
    await new Promise((resolve) => setTimeout(resolve, PAUSE_MS));
  }
  isRunning = false;
}
