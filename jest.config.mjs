// Jest with Node's own module loader (test/runner): TypeScript is transformed by swc; import specifiers end in .ts and resolve as they are.
import { readFileSync } from 'node:fs';

const swc = JSON.parse(readFileSync(new URL('./.swcrc', import.meta.url), 'utf8'));
delete swc.$schema;

export default {
  runtime: '<rootDir>/test/runner/runtime.ts',
  testEnvironment: '<rootDir>/test/runner/environment.ts',
  // The runtime sets them itself.
  injectGlobals: false,
  cacheDirectory: '<rootDir>/node_modules/.cache/jest',
  testMatch: ['<rootDir>/test/**/*.test.ts'],
  transform: { '^.+\\.tsx?$': ['@swc/jest', { ...swc, swcrc: false, sourceMaps: 'inline' }] },
  // For what hangs, and nothing else: machines that run this may be busy with other things.
  testTimeout: 300_000,
  // One more than the two cores of a small machine: suites wait for clocks, and for processes that were killed to come back.
  // On two cores, scripts/test.mjs lowers it for the quick run.
  maxWorkers: 3,
  // On a busy machine, a worker with nothing left open needs more than Jest's half second to end, and would be reported as leaking.
  workerGracefulExitTimeout: 10_000,
  testSequencer: '<rootDir>/test/runner/sequencer.mjs',
  coveragePathIgnorePatterns: ['<rootDir>/test/'],
  coverageReporters: ['text-summary', 'html'],
  watchPathIgnorePatterns: ['<rootDir>/(dist|data|coverage|\\.staging)'],
  // What past suites loaded from test/ stays in memory.
  workerIdleMemoryLimit: '1.5GB',
};
