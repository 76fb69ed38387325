// What the oldest browsers lack, according to MDN. `browserslist` in package.json names them.
import { readFileSync } from 'node:fs';
import type { BrowserName, CompatData, Identifier, SimpleSupportStatement } from '@mdn/browser-compat-data';

const readJson = (url: URL | string) => JSON.parse(readFileSync(new URL(url), 'utf8'));

export const MDN: CompatData = readJson(import.meta.resolve('@mdn/browser-compat-data'));

const { browserslist }: { browserslist: string[] } = readJson(new URL('../../../package.json', import.meta.url));

/** Each browser on a desk and on a phone. */
const EDITIONS: Readonly<Record<string, readonly BrowserName[]>> = {
  chrome: ['chrome', 'chrome_android'],
  safari: ['safari', 'safari_ios'],
};

const OLDEST = browserslist.flatMap((line) => {
  const [name = '', version] = line.split(' ');
  const editions = EDITIONS[name];
  if (!editions) throw new Error(`Add MDN's names for ${name}.`);
  return editions.map((browser) => ({ browser, version: Number(version) }));
});

const toVersion = (since: string | false | undefined): number => (since ? Number(since.replace('≤', '')) : Infinity);

const covers = (support: SimpleSupportStatement, version: number): boolean =>
  !support.flags &&
  !support.prefix &&
  !support.alternative_name &&
  toVersion(support.version_added) <= version &&
  version < toVersion(support.version_removed);

/** True if one of the oldest browsers lacks the feature. */
export function isTooNew(feature: Identifier | undefined): boolean {
  const support = feature?.__compat?.support;
  if (!support) return false;
  return OLDEST.some(({ browser, version }) => ![support[browser] ?? []].flat().some((one) => covers(one, version)));
}

export const partsOf = (feature: Identifier | undefined): [string, Identifier][] =>
  Object.keys(feature ?? {}).flatMap((name) => {
    const part = feature?.[name];
    return part && name !== '__compat' ? [[name, part]] : [];
  });
