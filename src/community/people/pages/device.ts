// What a browser says of itself, in the words of who holds it: "Firefox on Android". Only its owner reads it.

/** In the order in which they are looked for: each names those after it, too. */
const BROWSERS = [
  ['Edg', 'Edge'],
  ['OPR', 'Opera'],
  ['SamsungBrowser', 'Samsung Internet'],
  ['Firefox', 'Firefox'],
  ['FxiOS', 'Firefox'],
  ['CriOS', 'Chrome'],
  ['Chrome', 'Chrome'],
  ['Safari', 'Safari'],
] as const;
const SYSTEMS = [
  ['Android', 'Android'],
  ['iPhone', 'iPhone'],
  ['iPad', 'iPad'],
  ['CrOS', 'ChromeOS'],
  ['Windows', 'Windows'],
  ['Macintosh', 'Mac'],
  ['Linux', 'Linux'],
] as const;

const foundIn = (text: string, names: readonly (readonly [sign: string, name: string])[]): string | undefined =>
  names.find(([sign]) => text.includes(sign))?.[1];

/** undefined where it says nothing that people know. */
export function deviceOf(userAgent: string | undefined = ''): string | undefined {
  const [browser, system] = [foundIn(userAgent, BROWSERS), foundIn(userAgent, SYSTEMS)];
  return browser !== undefined && system !== undefined ? `${browser} · ${system}` : (browser ?? system);
}
