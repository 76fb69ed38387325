// Jest's runtime (`runtime` in jest.config.mjs), replaced by Node's own module loader. Jest loads everything anew for each suite, into a realm of
// its own: that took longer than most suites do. Here a worker loads the product once, and each suite has only the modules under test/ to itself.
// So what a module of the product remembers outlasts a suite. jest-object.ts says what `jest` can do here.
import { createRequire, flushCompileCache, registerHooks } from 'node:module';
import { fileURLToPath, pathToFileURL } from 'node:url';
import * as fc from 'fast-check';
import { ModuleMocker } from 'jest-mock';
import { LONG_WAITS } from '../support/patience.ts';
import { SEED } from '../support/seed.ts';
import './built-threads.ts';
import { createJestObject } from './jest-object.ts';

/** What is used here of Jest's ScriptTransformer. */
interface Transformer {
  transform(file: string, options: Readonly<object>): { readonly code: string; readonly sourceMapPath: string | null };
}

const require = createRequire(import.meta.url);
const TESTS = new URL('../', import.meta.url).href;
const SOURCES = [TESTS, new URL('../../src/', import.meta.url).href];
const GLOBALS = new URL('./globals.ts', import.meta.url).href;
const MODULES = {
  supportsDynamicImport: true,
  supportsExportNamespaceFrom: true,
  supportsStaticESM: true,
  supportsTopLevelAwait: true,
};

/** By URL of a module: where Jest keeps its source map. Jest translates stacks by it. */
const sourceMaps = new Map<string, string>();
let transformer: Transformer;
let coverageOptions: object;
let suites = 0;

fc.configureGlobal({ seed: SEED });

registerHooks({
  // What a suite imports from test/ carries the suite's mark, and so does what that imports.
  resolve(specifier, context, next) {
    const mark = /\?suite=\d+$/.exec(context.parentURL ?? '')?.[0];
    if (mark === undefined) return next(specifier, context);
    if (specifier === '@jest/globals') return next(GLOBALS + mark, context);
    const found = next(specifier, context);
    return found.url.startsWith(TESTS) && !found.url.includes('?') ? { ...found, url: found.url + mark } : found;
  },
  load(url, context, next) {
    const [file = ''] = url.split('?');
    if (!/\.tsx?$/.test(file) || !SOURCES.some((folder) => file.startsWith(folder))) return next(url, context);
    const { code, sourceMapPath } = transformer.transform(fileURLToPath(file), { ...coverageOptions, ...MODULES });
    if (sourceMapPath !== null) sourceMaps.set(url, sourceMapPath);
    return { format: 'module', source: code, shortCircuit: true };
  },
});

/** One for each suite; Jest calls it. */
class NativeRuntime {
  private readonly mocker = new ModuleMocker(globalThis);

  constructor(
    _config: unknown,
    _environment: unknown,
    _resolver: unknown,
    given: Transformer,
    _files: unknown,
    coverage: object,
  ) {
    coverageOptions = coverage;
    transformer = given;
  }

  /** The framework that collects a suite's tests and runs them: each suite needs a fresh one. */
  requireInternalModule(path: string): unknown {
    delete require.cache[path];
    Reflect.deleteProperty(globalThis, Symbol.for('EVENT_HANDLERS'));
    return require(path);
  }

  requireModule(path: string): unknown {
    return require(path);
  }

  unstable_shouldLoadAsEsm(): boolean {
    return true;
  }

  unstable_importModule(path: string): Promise<unknown> {
    suites += 1;
    Object.assign(process.env, LONG_WAITS);
    // Jest asks for a hundred frames, which every refusal and every `expect` would collect.
    Error.stackTraceLimit = 10;
    return import(`${pathToFileURL(path).href}?suite=${suites}`);
  }

  setGlobalsForRuntime(framework: object): void {
    const globals = { ...framework, jest: createJestObject(this.mocker) };
    Reflect.set(globalThis, Symbol.for('biolithic.test'), globals);
    // For a suite that does not import them. The type checker allows that.
    Object.assign(globalThis, globals);
  }

  // For --clearMocks, --resetMocks and --restoreMocks.
  readonly clearAllMocks = () => this.mocker.clearAllMocks();
  readonly resetAllMocks = () => this.mocker.resetAllMocks();
  readonly restoreAllMocks = () => this.mocker.restoreAllMocks();

  getSourceMaps(): ReadonlyMap<string, string> {
    return sourceMaps;
  }

  /** Modules outlast a suite, so their counters do too: what ran is exact, how often is overstated. */
  getAllCoverageInfoCopy(): unknown {
    return structuredClone(Reflect.get(globalThis, '__coverage__'));
  }

  enterTestCode(): void {}
  leaveTestCode(): void {}

  teardown(): void {
    // A spy on the product would otherwise stay for the next suite.
    this.mocker.restoreAllMocks();
    // At the end of the process, Jest would not wait for this. It takes a tenth of a second, and later suites load little that is new.
    if (Number.isInteger(Math.log2(suites))) flushCompileCache();
  }
}

// Jest requires this module, and takes what it gets for the class.
export { NativeRuntime as 'module.exports' };
