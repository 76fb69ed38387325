// A test either runs alone, or is a step of a journey: a file whose tests build on each other, from top to bottom.

/** The parts of Jest's tree of tests that a journey needs. */
interface Block {
  readonly name: string;
  readonly children?: readonly Block[];
  mode?: string;
}

interface Run {
  readonly rootDescribeBlock: Block;
  testNamePattern: RegExp | null;
  randomize: boolean;
}

/** The tests under a block, in order, each with the full name that `-t` matches. */
function stepsOf(block: Block, path: readonly string[] = []): { test: Block; name: string }[] {
  if (!block.children) return [{ test: block, name: path.join(' ') }];
  return block.children.flatMap((child) => stepsOf(child, [...path, child.name]));
}

function keepStepsTogether(event: { readonly name: string }, run: Run, alone?: RegExp): void {
  run.randomize = false;
  const wanted = run.testNamePattern;
  if (event.name !== 'run_start' || !wanted) return;
  const steps = stepsOf(run.rootDescribeBlock);
  if (steps.every(({ name }) => !wanted.test(name) || alone?.test(name))) return;
  const last = steps.findLastIndex(({ name }) => wanted.test(name));
  for (const { test } of steps.slice(last + 1)) test.mode = 'skip';
  run.testNamePattern = null;
}

/**
 * Declares that this file's tests are the steps of one journey. Call it once, after the imports.
 * `-t` then runs the chosen step and all steps before it, and `--randomize` keeps their order.
 * @param alone matches the steps that need no earlier one
 */
export function journey(alone?: RegExp): void {
  // The list behind jest-circus's `addEventHandler`. Each suite gets a new one: see test/runner/runtime.ts.
  const handlers: (typeof keepStepsTogether)[] = Reflect.get(globalThis, Symbol.for('EVENT_HANDLERS'));
  handlers.push((event, run) => keepStepsTogether(event, run, alone));
}
