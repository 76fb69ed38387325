// Which suites `npm test` runs, and which it leaves to `npm test -- thorough`. It chooses by kind, never by measured time.
import { join } from 'node:path';
import { needsBuild } from './build-state.ts';

/** Never left out, although they start a service. */
const KEPT = [
  // The main paths over HTTP, and what the product is for once in a browser.
  /^journeys\/(?!operator|undone|.*-kill)|^browser\/refused-sale\.test/,
  // What every route relies on.
  /^engine\/http\/(edge|tokens)\.test/,
];

/** What the thorough run adds, and its suites under test/. */
const LEFT_OUT = {
  'every page, over HTTP and in a browser': /^(browser|journeys\/undone)\//,
  'the checks of imports, texts, formats and docs, which "npm test -- structure" runs alone': /^structure\//,
  'the tours of every route, and the example town': /^(tours|client)\/|\/example\./,
  'crashes, races, damage and bad input': /^faults\/|(kill|killed|crash|races|disk)\.test/,
  'the command line, backups, packaging and deployment': /^(app|bench|cli|deploy|package)\//,
  'the EventStoreDB adapter and its contract': /eventstoredb/,
  'how logs, views and uploads are stored in files': /^engine\/runtime\/views\/|\/(files|restore|workbook)\.test/,
};

export const THOROUGH_ADDS = [
  ...Object.keys(LEFT_OUT),
  'each feature’s own suites that start a service, and who may see what',
  'more random cases in the property tests',
];

/** @param {string} suite a path under test/ */
export function isQuickSuite(suite) {
  const matches = (pattern) => pattern.test(suite);
  if (KEPT.some(matches)) return true;
  return !Object.values(LEFT_OUT).some(matches) && !needsBuild([join(import.meta.dirname, '..', suite)]);
}
