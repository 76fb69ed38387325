/** Set by `npm test -- thorough`, which CI runs. The slowest suites then try more kills, random cases and wrong values. */
export const THOROUGH = Boolean(process.env['BIOLITHIC_TEST_THOROUGH']);
