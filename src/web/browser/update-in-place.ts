// Brings the part of a page marked `data-live="in-place"` up to date, without disturbing its reader.
import { fetchPage, isUpgraded } from './fetch-page.ts';

/** The shortest time between two updates. */
const PAUSE_MS = 5_000;

let isStale = false;
let isRunning = false;

export const findLivePart = (page: Document): Element | null => page.querySelector('[data-live="in-place"]');

/** Replaces only what differs, so that focus, selections and scroll positions survive. */
function patch(shown: ChildNode, fresh: ChildNode): void {
  if (shown.isEqualNode(fresh)) return;
  const before = [...shown.childNodes];
  const after = [...fresh.childNodes];
  if (before.length !== after.length || !shown.cloneNode().isEqualNode(fresh.cloneNode())) shown.replaceWith(fresh);
  else for (const [index, child] of before.entries()) patch(child, after[index] as ChildNode);
}

const nameOf = (fold: Element): string => fold.id || fold.className;

function keepFoldsOpen(shown: Element, fresh: Element): void {
  const open = [...shown.querySelectorAll('details[open]')].map(nameOf);
  for (const fold of fresh.querySelectorAll('details')) fold.open = open.includes(nameOf(fold));
}

const mustWait = (): boolean => document.hidden || document.activeElement instanceof HTMLInputElement;

/** Returns false if it has to be tried again. */
async function update(): Promise<boolean> {
  if (mustWait()) return false;
  const { status, responseXML: page } = await fetchPage(location.href);
  const shown = findLivePart(document);
  const fresh = status === 200 && page && findLivePart(page);
  if (!page || !shown || !fresh || mustWait()) return false;
  // If the sign-in has ended, the frame is out of date too.
  if (isUpgraded(page) || page.body.dataset['reader'] !== document.body.dataset['reader']) location.reload();
  else {
    keepFoldsOpen(shown, fresh);
    patch(shown, fresh);
  }
  return true;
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
