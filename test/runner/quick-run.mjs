// Which suites `npm test` leaves to `npm test -- thorough`. Every other suite is in the quick run, and so is a new one.

/** The paths that the product is for, from founding to a refusal, an alarm and a dispute. They are never left out. */
const MISSION =
  /^(journeys\/(founding|proposal|voter|veto|emergency|keeper|outside-party|sabotage|past|dispute|programmer)|browser\/(first-ten-minutes|refused-sale))\.test/;

/** What the thorough run adds, and its suites under test/. */
const LEFT_OUT = {
  'every page, over HTTP and in a browser': /^(browser|site)\/|\/pages\//,
  'the other journeys, the tours of every route, and the example town': /^(journeys|tours|client)\/|\/example\./,
  'crashes, damage and bad input': /^faults\/|(kill|killed|crash|disk)\.test/,
  'the command line, backups, packaging and deployment': /^(app|bench|cli|deploy|package)\//,
};

export const THOROUGH_ADDS = [...Object.keys(LEFT_OUT), 'more random cases in the suites above'];

/** @param {string} suite a path under test/ */
export const isQuickSuite = (suite) =>
  MISSION.test(suite) || !Object.values(LEFT_OUT).some((pattern) => pattern.test(suite));
