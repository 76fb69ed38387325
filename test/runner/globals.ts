// What suites import as `@jest/globals`: `runtime.ts` has them get this module instead, one for each suite.
import type * as Globals from '@jest/globals';

const globals = Reflect.get(globalThis, Symbol.for('biolithic.test')) as typeof Globals;

export const { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it, jest, test } = globals;
export const { fdescribe, fit, xdescribe, xit, xtest } = globals;
