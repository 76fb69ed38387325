// Turns Chromium into an old phone, by taking away all that Safari 15 or Chrome 96 lacks.
// What cannot be taken away is syntax, which the build checks, and the workers' APIs, which `scripts.ts` checks.
import type { Page } from 'playwright-core';
import { isTooNew, MDN, partsOf } from './compatibility.ts';

/** Chromium enforces our policy on Trusted Types. The tests themselves ask what is visible, and reset a canvas. */
const KEPT = /trusted|checkVisibility|,reset$/i;

/** Paths from `window`, such as `['Array', 'at']`. MDN counts `submitter` as there, but Safari 15.0 leaves it empty. */
const MISSING = [MDN.api, MDN.javascript['builtins']]
  .flatMap(partsOf)
  .flatMap(([owner, feature]) =>
    isTooNew(feature)
      ? [['Window', owner]]
      : partsOf(feature).flatMap(([member, part]) => (isTooNew(part) ? [[owner, member]] : [])),
  )
  .concat([['SubmitEvent', 'submitter']])
  .filter((path) => !KEPT.test(path.join()));

/** Runs inside the page, before its scripts. */
function removeFeatures(missing: readonly string[][]): void {
  for (const [owner = '', member = ''] of missing) {
    const holder = owner === 'Window' ? window : Reflect.get(window, owner);
    // MDN writes `json_static` for `Response.json`, which is newer than the method of that name.
    if (holder) Reflect.deleteProperty(holder, member.replace(/_static$/, ''));
    if (holder?.prototype) Reflect.deleteProperty(holder.prototype, member);
  }
  window.RegExp = new Proxy(RegExp, {
    construct(original, [pattern, flags]) {
      if (/\(\?<[=!]/.test(String(pattern))) throw new SyntaxError('invalid group specifier name');
      return new original(pattern, flags);
    },
  });
  for (const method of ['importKey', 'generateKey', 'deriveBits']) {
    const original = Reflect.get(SubtleCrypto.prototype, method);
    Reflect.set(SubtleCrypto.prototype, method, function (this: SubtleCrypto, ...given: { name?: string }[]) {
      return given.some((one) => (one?.name ?? one) === 'X25519')
        ? Promise.reject(new DOMException('Unrecognized name', 'NotSupportedError'))
        : original.apply(this, given);
    });
  }
}

/** Browsers ignore misspelt CSS just as they ignore CSS that they do not support. */
const misspell = (css: string): string =>
  css.replace(/:has\(|:focus-visible|@container|\bcontainer(-type)?:/g, (name) => name.replace(/[a-z]/, 'x$&'));

export async function makeOld(page: Page): Promise<Page> {
  await page.addInitScript(removeFeatures, MISSING);
  await page.context().route('**/style.css', async (route) => {
    const response = await route.fetch();
    await route.fulfill({ contentType: 'text/css', body: misspell(await response.text()) });
  });
  return page;
}
