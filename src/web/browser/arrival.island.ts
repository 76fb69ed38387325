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

const isSent = ({ type, checked }: HTMLInputElement): boolean => type !== 'radio' || checked;

function enablePreview(form: HTMLFormElement): void {
  const parts = [...form.querySelectorAll<HTMLElement>('[data-preview]')];
  const fields = [...form.querySelectorAll<HTMLInputElement>('#arrived, #refused, [name^="amount-means-"]')];
  const amountsAsQuery = (): string =>
    new URLSearchParams(fields.filter(isSent).map(({ name, value }) => [name, value])).toString();
  let timer: ReturnType<typeof setTimeout> | undefined;

  async function refreshPreview(): Promise<void> {
    const asked = amountsAsQuery();
    const page = await fetchDocument(`${form.action}?${asked}`);
    if (asked !== amountsAsQuery()) return;
    // If the request failed, show no figures rather than stale ones.
    for (const part of parts) part.replaceChildren(...(page?.getElementById(part.id)?.childNodes ?? []));
  }

  function onAmountChanged(): void {
    form.querySelector('#accepted')?.replaceChildren();
    clearTimeout(timer);
    timer = setTimeout(() => void refreshPreview(), PAUSE_MS);
  }

  for (const part of parts) part.hidden = false;
  for (const field of fields) field.addEventListener('input', onAmountChanged);
  if (fields.some(({ value, defaultValue }) => value !== defaultValue)) onAmountChanged();
}

for (const form of document.querySelectorAll<HTMLFormElement>('form#arrival')) enablePreview(form);

export {};
