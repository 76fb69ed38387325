// Runs an incident's countdown. It starts from the server's remaining time, since a phone's clock may be wrong.
const MINUTE = 60_000;

const timer = document.querySelector<HTMLElement>('[role="timer"][data-left]');
const endsAt = Date.now() + Number(timer?.dataset['left']);

function showTimeLeft(): void {
  const left = Math.max(0, Math.ceil((endsAt - Date.now()) / MINUTE));
  const [hours, minutes] = timer?.querySelectorAll('span') ?? [];
  hours?.replaceChildren(String(Math.floor(left / 60)));
  minutes?.replaceChildren(String(left % 60));
}

if (timer) setInterval(showTimeLeft, 5_000);
