// Turns a User-Agent header into a label such as "Firefox · Android". Only the device's owner sees the label.

/** The order matters, because a browser's User-Agent may also name browsers further down this list. */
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

const firstNameMatching = (
  text: string,
  names: readonly (readonly [sign: string, name: string])[],
): string | undefined => names.find(([sign]) => text.includes(sign))?.[1];

/** Returns undefined if neither the browser nor the operating system is recognised. */
export function describeDevice(userAgent: string | undefined = ''): string | undefined {
  const browser = firstNameMatching(userAgent, BROWSERS);
  const system = firstNameMatching(userAgent, SYSTEMS);
  return browser !== undefined && system !== undefined ? `${browser} · ${system}` : (browser ?? system);
}
