// Which suites `npm test` leaves to `npm test -- thorough`. Every other suite is in the quick run, and so is a new one.

/** Suites of pages that are never left out. */
const KEPT = [
  // What the product is for, once in a browser. The journeys follow it over HTTP.
  /^browser\/(first-ten-minutes|refused-sale)\.test/,
  // These state rules that no other suite does.
  /\/(gatherings|live|parties|phones|siphoning)\/pages\/|\/pages\/(entering|reliable-minutes)\.test/,
];

/** What the thorough run adds, and its suites under test/. */
const LEFT_OUT = {
  'every page, over HTTP and in a browser': /^(browser|site)\/|\/pages\//,
  'the tours of every route, and the example town': /^(tours|client)\/|\/example\./,
  'crashes, damage and bad input': /^faults\/|(kill|killed|crash|disk)\.test/,
  'the command line, backups, packaging and deployment': /^(app|bench|cli|deploy|package)\/|^journeys\/operator/,
};

export const THOROUGH_ADDS = [...Object.keys(LEFT_OUT), 'more random cases in the suites above'];

/** @param {string} suite a path under test/ */
export const isQuickSuite = (suite) =>
  KEPT.some((pattern) => pattern.test(suite)) || !Object.values(LEFT_OUT).some((pattern) => pattern.test(suite));
