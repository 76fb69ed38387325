// Runs an incident's countdown. It starts from the server's remaining time, since a phone's clock may be wrong.
const MINUTE = 60_000;

/** Each timer's end, keyed by the element, because an update of the page replaces it. */
const ends = new WeakMap<HTMLElement, number>();

function showTimeLeft(): void {
  for (const timer of document.querySelectorAll<HTMLElement>('[role="timer"][data-left]')) {
    const endsAt = ends.get(timer) ?? Date.now() + Number(timer.dataset['left']);
    ends.set(timer, endsAt);
    const left = Math.max(0, Math.ceil((endsAt - Date.now()) / MINUTE));
    const [hours, minutes] = timer.querySelectorAll('span');
    hours?.replaceChildren(String(Math.floor(left / 60)));
    minutes?.replaceChildren(String(left % 60));
  }
}

showTimeLeft();
setInterval(showTimeLeft, 5_000);
