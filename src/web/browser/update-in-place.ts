// Brings the parts of a page marked `data-live="in-place"` up to date, without disturbing its reader.
import { backOff, createPacer } from './back-off.ts';
import { fetchPage, isUpgraded } from './fetch-page.ts';
import { showStaleness, STALE_HEADER } from './staleness.ts';

/** The usual pause between two updates. Stewards in a meeting update so often that a long one would hold up their ballot. */
const pace = createPacer(document.body.dataset['follows'] === 'closely' ? 1_500 : 5_000);

/** The log position that the page shows, and the one that it should. */
let reached = 0;
let wanted = 0;
let isRunning = false;

/** A hall's pages are quiet. While it votes, they get the ballot alone, and fetch the rest within this time. */
const isQuiet = (): boolean => document.body.dataset['follows'] === 'quiet';
const REST_WITHIN_MS = 30_000;
let rest: 'shown' | 'later' | 'due' = 'shown';
/** The times of the latest updates that had no pause after them. */
let hurried: number[] = [];

/** How long a tapped link or form may take to lead to its page. */
const LEAVING_MS = 15_000;
let leavingUntil = 0;

addEventListener('click', ({ target, defaultPrevented }) => {
  const leadsAway = (target as Element).closest('a[href^="/"], button:not([type="button"])');
  if (leadsAway && !defaultPrevented) leavingUntil = Date.now() + LEAVING_MS;
});

const isBehind = (): boolean => reached < wanted || rest === 'due';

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
export function patch(shown: ChildNode, fresh: ChildNode): void {
  if (shown.isEqualNode(fresh) || isBeingFilledIn(shown, fresh)) return;
  const before = [...shown.childNodes];
  const after = [...fresh.childNodes];
  if (before.length === after.length && isSameTag(shown, fresh))
    for (const [index, child] of before.entries()) patch(child, after[index] as ChildNode);
  else if (!isWrittenIn(shown)) shown.replaceWith(fresh);
}

const nameOf = (fold: Element): string => fold.id || fold.className;

/** A fold that is new to the page stays as the service sent it. */
export function keepFoldsOpen(shown: Element, fresh: Element): void {
  const folds = [...shown.querySelectorAll('details')];
  for (const fold of fresh.querySelectorAll('details')) {
    const before = folds.filter((one) => nameOf(one) === nameOf(fold));
    if (before.length > 0) fold.open = before.some(({ open }) => open);
  }
}

/** Typing holds back only its own part, so there is nothing to fetch if that is the only one. */
const mustWait = (): boolean =>
  document.hidden || findLiveParts(document).every((part) => part.querySelector('input.f:focus'));

/** Returns false instead if a reload would lose typed text, or cancel a link or form that is on its way. */
export function tryReload(): boolean {
  if (isWrittenIn(document.body) || Date.now() < leavingUntil) return false;
  location.reload();
  return true;
}

const isLeadOnly = (page: Document): boolean => 'lead' in page.body.dataset;

function noteShown(page: Document): void {
  if (!isLeadOnly(page)) rest = 'shown';
  else if (rest === 'shown') {
    rest = 'later';
    setTimeout(fetchRest, backOff(REST_WITHIN_MS));
  }
}

function fetchRest(): void {
  if (rest !== 'later') return;
  rest = 'due';
  void updateInPlace(wanted);
}

/** Returns false if a part had to be left as it was. */
function show(page: Document): boolean {
  const shown = findLiveParts(document).slice(0, isLeadOnly(page) ? 1 : undefined);
  const fresh = findLiveParts(page);
  // If the sign-in has ended, the frame is out of date too.
  const isOtherReader = page.body.dataset['reader'] !== document.body.dataset['reader'];
  if (isUpgraded(page) || isOtherReader || fresh.length !== shown.length) return tryReload();
  for (const [index, part] of shown.entries()) {
    keepFoldsOpen(part, fresh[index] as Element);
    patch(part, fresh[index] as Element);
  }
  // What is around a field in use may have been left as it was.
  return !shown.some(isWrittenIn);
}

/** Updates the page once, unless its reader is in the way. Returns false if the service did not answer. */
export async function update(): Promise<boolean> {
  if (mustWait()) return true;
  const answer = await fetchPage(location.href, isQuiet() && rest !== 'due');
  const { status, responseXML: page } = answer;
  // A captive portal answers 200 too, but not with one of our pages.
  const position = Number(page?.body.dataset['position']);
  if (status !== 200 || !page || Number.isNaN(position)) return false;
  showStaleness(answer.getResponseHeader(STALE_HEADER));
  if (mustWait() || !show(page)) return true;
  reached = position;
  noteShown(page);
  return true;
}

/** A vote often opens moments after its motion, so in a hall the first two updates for a while need no pause. */
function mayHurry(): boolean {
  hurried = hurried.filter((at) => at > Date.now() - REST_WITHIN_MS);
  if (!isQuiet() || hurried.length >= 2) return false;
  hurried.push(Date.now());
  return true;
}

/** Updates until the page shows this log position: at once, or after the pause that follows the last update. */
export async function updateInPlace(position: number): Promise<void> {
  wanted = position;
  if (isRunning) return;
  isRunning = true;
  while (isBehind()) await (mayHurry() ? update() : pace(update));
  isRunning = false;
}
