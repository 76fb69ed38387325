// Keeps the room's screen up to date. It asks by itself instead of following the feed, so that it notices silence.
import { keepAsking } from './back-off.ts';
import { update } from './update-in-place.ts';

const PAUSE_MS = 2_000;
/** One lost request is not worth a warning. */
const LOST_AFTER_MS = 8_000;

const warning = document.querySelector('.lost-service') as HTMLElement;
let doubt: ReturnType<typeof setTimeout> | undefined;

void keepAsking(PAUSE_MS, async () => {
  doubt ??= setTimeout(() => (warning.hidden = false), LOST_AFTER_MS);
  if (!(await update())) return false;
  clearTimeout(doubt);
  doubt = undefined;
  warning.hidden = true;
  return true;
});
