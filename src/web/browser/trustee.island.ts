// A trustee's private key is made here and saved as a file, the same as `biolithic trustee bring` writes.
// It leaves the browser only when it is released, and only if it is the key for this vote.
import { bytesOf, textOf } from './seal.ts';

/** What PKCS #8 puts before the 32 bytes of an X25519 key (RFC 8410). */
const PKCS8 = [0x30, 0x2e, 0x02, 0x01, 0x00, 0x30, 0x05, 0x06, 0x03, 0x2b, 0x65, 0x6e, 0x04, 0x22, 0x04, 0x20];
const KEY = /^[\w-]{43}$/;

const newPrivateKey = (): string => textOf(crypto.getRandomValues(new Uint8Array(32)));

async function publicKeyOf(privateKey: string): Promise<string> {
  const encoded = Uint8Array.of(...PKCS8, ...bytesOf(privateKey));
  const key = await crypto.subtle.importKey('pkcs8', encoded, 'X25519', true, ['deriveBits']);
  return (await crypto.subtle.exportKey('jwk', key)).x as string;
}

const part = <E extends Element = HTMLInputElement>(form: HTMLFormElement, selector: string): E =>
  form.querySelector(selector) as E;

async function offerKey(form: HTMLFormElement): Promise<void> {
  const privateKey = newPrivateKey();
  const key = await publicKeyOf(privateKey);
  const save = part<HTMLAnchorElement>(form, 'a[download]');
  save.href = URL.createObjectURL(new Blob([`${privateKey}\n`], { type: 'application/octet-stream' }));
  save.download = `${key}.key`;
  // Nobody may come to rely on a key that was never saved.
  save.addEventListener('click', () => {
    part(form, '[name="key"]').value = key;
    for (const control of form.querySelectorAll<HTMLInputElement>(':disabled')) control.disabled = false;
  });
}

async function release(form: HTMLFormElement): Promise<void> {
  const privateKey = (await part(form, '[type="file"]').files?.[0]?.slice(0, 100).text())?.trim() ?? '';
  if (KEY.test(privateKey) && (await publicKeyOf(privateKey)) === form.dataset['releaseKey']) {
    part(form, '[name="privateKey"]').value = privateKey;
    return form.submit();
  }
  const fault = part<HTMLElement>(form, '[data-wrong]');
  fault.textContent = fault.dataset['wrong'] ?? '';
}

async function start(form: HTMLFormElement): Promise<void> {
  // Without HTTPS, or in an older browser, the page goes on saying what is needed.
  if (!(await publicKeyOf(newPrivateKey()).then(Boolean, () => false))) return;
  if ('makeKey' in form.dataset) await offerKey(form);
  else
    form.addEventListener('submit', (event) => {
      event.preventDefault();
      void release(form);
    });
  form.hidden = false;
  document.querySelector('[data-cannot]')?.remove();
}

const keyForm = document.querySelector<HTMLFormElement>('[data-make-key], [data-release-key]');
if (keyForm) void start(keyForm);
