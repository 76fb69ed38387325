// Copies a link's secret code from the URL fragment, which servers never see, into the form and hides the field.
// The code stays in the URL, so that the page still works after a phone unloads and restores the tab.
import { sendForm } from './send-form.ts';

const { hash, pathname } = location;
// A user who leaves to sign in comes back without the fragment, so the code is kept in session storage.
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
  if (isCode(field.value)) field.closest('.field')?.setAttribute('hidden', '');
  if (isCode(field.value) && !isRefused && form.dataset['code'] === 'send') sendForm(form);
}
document.querySelector('[data-leaves]')?.addEventListener('click', () => sessionStorage.setItem(pathname, code));
