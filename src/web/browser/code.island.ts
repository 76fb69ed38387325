// Links carry their code after the #, where no server on the way sees it: puts it into the form, whose reader then need not see it.
// It stays in the address, so that a page that a phone has let go comes back whole.
const { hash, pathname } = location;
// Who signs in elsewhere first comes back without the code. This tab keeps it meanwhile.
const kept = sessionStorage.getItem(pathname);
if (hash === '' && kept !== null) history.replaceState(null, '', `#${kept}`);
sessionStorage.removeItem(pathname);

const form = document.querySelector<HTMLFormElement>('form[data-code]');
const field = form?.querySelector<HTMLInputElement>('input[name="code"]');
const isCode = (text: string): boolean => /^([\w-]{43}|[0-9a-f]{12}|([0-9A-Z]{4}-){3}[0-9A-Z]{4})$/.test(text);
const code = location.hash.slice(1);
const isRefused = document.getElementById('mend') !== null;
if (form && field) {
  if (field.value === '' && isCode(code)) field.value = code;
  if (isCode(field.value)) (field.closest('.field') as HTMLElement).hidden = true;
  if (isCode(field.value) && !isRefused && form.dataset['code'] === 'send') form.requestSubmit();
}
document.querySelector('[data-leaves]')?.addEventListener('click', () => sessionStorage.setItem(pathname, code));

export {};
