// Generates a trustee's private key and saves it in the same file format as `biolithic trustee bring`.
// The key leaves the browser only when the trustee releases it, and only if it is the key for this vote.
import { fromBase64Url, toBase64Url } from './seal.ts';
import { loadX25519Fallback } from './x25519-fallback.ts';

/** The PKCS #8 prefix for a 32-byte X25519 key (RFC 8410). */
const PKCS8 = [0x30, 0x2e, 0x02, 0x01, 0x00, 0x30, 0x05, 0x06, 0x03, 0x2b, 0x65, 0x6e, 0x04, 0x22, 0x04, 0x20];
const KEY = /^[\w-]{43}$/;

const newPrivateKey = (): string => toBase64Url(crypto.getRandomValues(new Uint8Array(32)));

async function publicKeyOf(privateKey: string): Promise<string> {
  const fallback = await loadX25519Fallback();
  if (fallback) return toBase64Url(await fallback.derivePublicKey(fromBase64Url(privateKey)));
  const encoded = Uint8Array.of(...PKCS8, ...fromBase64Url(privateKey));
  const key = await crypto.subtle.importKey('pkcs8', encoded, 'X25519', true, ['deriveBits']);
  return (await crypto.subtle.exportKey('jwk', key)).x as string;
}

const findInForm = <E extends Element = HTMLInputElement>(form: HTMLFormElement, selector: string): E =>
  form.querySelector(selector) as E;

async function offerKeyDownload(form: HTMLFormElement): Promise<void> {
  const privateKey = newPrivateKey();
  const key = await publicKeyOf(privateKey);
  const save = findInForm<HTMLAnchorElement>(form, 'a[download]');
  save.href = URL.createObjectURL(new Blob([`${privateKey}\n`], { type: 'application/octet-stream' }));
  save.download = `${key}.key`;
  // Enable the form only after the download, so that no vote relies on a key that was never saved.
  save.addEventListener('click', () => {
    findInForm(form, '[name="key"]').value = key;
    for (const control of form.querySelectorAll<HTMLInputElement>(':disabled')) control.disabled = false;
  });
}

async function releasePrivateKey(form: HTMLFormElement): Promise<void> {
  const privateKey = (await findInForm(form, '[type="file"]').files?.[0]?.slice(0, 100).text())?.trim() ?? '';
  if (KEY.test(privateKey) && (await publicKeyOf(privateKey)) === form.dataset['releaseKey']) {
    findInForm(form, '[name="privateKey"]').value = privateKey;
    return form.submit();
  }
  const fault = findInForm<HTMLElement>(form, '[data-wrong]');
  fault.textContent = fault.dataset['wrong'] ?? '';
}

const toggleNotice = (isVisible: boolean) =>
  document.querySelector('[data-cannot]')?.toggleAttribute('hidden', !isVisible);

async function enableKeyForm(form: HTMLFormElement): Promise<void> {
  // Without HTTPS, or if a script did not load, leave the notice about browser requirements in place.
  if (!(await publicKeyOf(newPrivateKey()).then(Boolean, () => false))) return;
  if ('makeKey' in form.dataset) await offerKeyDownload(form);
  else
    form.addEventListener('submit', (event) => {
      event.preventDefault();
      toggleNotice(false);
      releasePrivateKey(form).catch(() => toggleNotice(true));
    });
  form.hidden = false;
  toggleNotice(false);
}

const keyForm = document.querySelector<HTMLFormElement>('[data-make-key], [data-release-key]');
if (keyForm) void enableKeyForm(keyForm);
