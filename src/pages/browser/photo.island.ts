// A photo or another file as evidence: it is sent as soon as it is chosen, and the form names it by its hash.
const place = document.querySelector<HTMLElement>('[data-photo]');
const field = place?.querySelector('input');
const state = place?.querySelector('p');

if (place && field && state) {
  place.hidden = false;
  field.addEventListener('change', () => void send(place, field, state));
}

/** The ending comes first: some browsers know no type for HEIC, and Windows calls a CSV file an Excel workbook. */
function typeOf({ name, type }: File, input: HTMLInputElement): string {
  const types = JSON.parse(input.dataset['types'] ?? '{}') as Record<string, string>;
  const known = Object.entries(types).find(([ending]) => name.toLowerCase().endsWith(`.${ending}`));
  return known?.[1] ?? (type || 'application/octet-stream');
}

async function send(around: HTMLElement, input: HTMLInputElement, said: HTMLElement): Promise<void> {
  const photo = input.files?.[0];
  around.querySelector('input[type=hidden]')?.remove();
  said.textContent = '';
  if (!photo) return;
  said.textContent = around.dataset['sending'] ?? '';
  const headers = { 'content-type': typeOf(photo, input), 'idempotency-key': crypto.randomUUID() };
  const answer = await fetch('/evidence', { method: 'POST', headers, body: photo }).catch(() => undefined);
  if (input.files?.[0] !== photo) return;
  if (!answer?.ok) {
    said.textContent = around.dataset['failed'] ?? '';
    return;
  }
  const { hash } = (await answer.json()) as { readonly hash: string };
  const named = Object.assign(document.createElement('input'), { type: 'hidden', name: 'evidence[]', value: hash });
  around.append(named);
  said.textContent = around.dataset['added'] ?? '';
}

export {};
