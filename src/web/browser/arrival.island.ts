// Previews the outcome of a delivery while the amounts are typed. The server calculates the preview, so it always
// matches the decision.
const PAUSE_MS = 250;

/** Loads a page as a document, because our Content-Security-Policy forbids scripts to parse text as HTML. */
const fetchDocument = (url: string) =>
  new Promise<Document | null>((resolve) => {
    const request = new XMLHttpRequest();
    request.open('GET', url);
    request.responseType = 'document';
    request.setRequestHeader('accept', 'text/html');
    request.addEventListener('loadend', () => resolve(request.responseXML));
    request.send();
  });

function enablePreview(form: HTMLFormElement): void {
  const parts = [...form.querySelectorAll<HTMLElement>('[data-preview]')];
  const fields = [...form.querySelectorAll<HTMLInputElement>('#arrived, #refused')];
  const amounts = (): string => new URLSearchParams(fields.map(({ name, value }) => [name, value])).toString();
  let timer: ReturnType<typeof setTimeout> | undefined;

  async function refresh(): Promise<void> {
    const asked = amounts();
    const page = await fetchDocument(`${form.action}?${asked}`);
    if (asked !== amounts()) return;
    // If the request failed, show no figures rather than stale ones.
    for (const part of parts) part.replaceChildren(...(page?.getElementById(part.id)?.childNodes ?? []));
  }

  function changed(): void {
    form.querySelector('#accepted')?.replaceChildren();
    clearTimeout(timer);
    timer = setTimeout(() => void refresh(), PAUSE_MS);
  }

  for (const part of parts) part.hidden = false;
  for (const field of fields) field.addEventListener('input', changed);
  if (fields.some(({ value, defaultValue }) => value !== defaultValue)) changed();
}

for (const form of document.querySelectorAll<HTMLFormElement>('form#arrival')) enablePreview(form);

export {};
