// The `jest` object of a suite. It has Jest's own mock functions and spies, and explains what this runner cannot do.
import { types } from 'node:util';
import type { ModuleMocker } from 'jest-mock';

const NO_MODULE_MOCKS =
  'Modules cannot be replaced, because suites share them. Pass in a jest.fn(), or use jest.spyOn on an object or a prototype.';

/** What to do instead, by the name of the missing method. The first match counts. */
const ADVICE = [
  [/^setTimeout$/, 'Give the test its timeout as a third argument. The default is five minutes.'],
  [
    /Timer|SystemTime|Ticks|Immediates|^now$/,
    'Move the product’s clock with town.passes, or use mock.timers from node:test.',
  ],
  [/mock|Module|Actual/i, NO_MODULE_MOCKS],
] as const;

export function createJestObject(mocker: ModuleMocker): object {
  const chained = (action: () => void) => (): object => {
    action();
    return jest;
  };
  const offered = {
    fn: mocker.fn.bind(mocker),
    spyOn(target: object, ...rest: unknown[]) {
      if (types.isModuleNamespaceObject(target)) throw new Error(`jest.spyOn was given a module. ${NO_MODULE_MOCKS}`);
      return Reflect.apply(mocker.spyOn, mocker, [target, ...rest]);
    },
    replaceProperty: mocker.replaceProperty.bind(mocker),
    mocked: mocker.mocked.bind(mocker),
    isMockFunction: mocker.isMockFunction.bind(mocker),
    clearAllMocks: chained(() => mocker.clearAllMocks()),
    resetAllMocks: chained(() => mocker.resetAllMocks()),
    restoreAllMocks: chained(() => mocker.restoreAllMocks()),
  };
  const explain = (name: string) => () => {
    const advice = ADVICE.find(([names]) => names.test(name))?.[1] ?? `It has ${Object.keys(offered).join(', ')}.`;
    throw new Error(`This project’s test runner has no jest.${name}. ${advice}`);
  };
  const jest = new Proxy(offered, {
    get: (_, name) => (typeof name === 'symbol' || name in offered ? Reflect.get(offered, name) : explain(name)),
  });
  return jest;
}
