// Counts down a vote in the room. It starts from the server's remaining time, since a phone's clock may be wrong.
import { formatTimeLeft } from '../kit/time-left.ts';

/** A page that updates in place replaces a timer with a new one, which then starts afresh. */
const ends = new WeakMap<HTMLElement, number>();

function showTimeLeft(): void {
  for (const timer of document.querySelectorAll<HTMLElement>('[data-seconds-left]')) {
    const end = ends.get(timer) ?? Date.now() + Number(timer.dataset['secondsLeft']) * 1_000;
    ends.set(timer, end);
    timer.textContent = formatTimeLeft((end - Date.now()) / 1_000);
  }
}

setInterval(showTimeLeft, 250);
