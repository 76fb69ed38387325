// The options of `BiolithicModule`. They are the command line's flags in camel case, and the same code checks them.
import { createLogger } from '#engine/http/opening';
import { findSimilarName } from '#kernel';
import { ConfigError, readConfig } from './config.ts';
import type { Settings } from './engine/settings.ts';
import { OPTIONS, type Option } from './options.ts';

export type BiolithicOptions = Readonly<Record<string, string | number | boolean | undefined>>;

const FOR_THE_ADAPTER = 'give that to FastifyAdapter';
const FOR_LISTEN = 'give that to app.listen';
const FOR_THE_COMMAND_LINE = 'only `biolithic start` has it';

/** The flags that the module does not take, and what to do instead. */
const LEFT_OUT: Readonly<Record<string, string>> = {
  host: FOR_LISTEN,
  port: FOR_LISTEN,
  tlsCert: FOR_THE_ADAPTER,
  tlsKey: FOR_THE_ADAPTER,
  trustProxy: FOR_THE_ADAPTER,
  example: FOR_THE_COMMAND_LINE,
  trial: FOR_THE_COMMAND_LINE,
  // Its route needs a controller, and Nest takes those before it has the options.
  projection: FOR_THE_COMMAND_LINE,
};

const toCamelCase = (flag: string): string => flag.replaceAll(/-(.)/g, (_, first: string) => first.toUpperCase());

export const MODULE_OPTIONS: ReadonlyMap<string, Option<unknown>> = new Map(
  Object.values(OPTIONS)
    .map((option) => [toCamelCase(option.flag), option] as const)
    .filter(([name]) => !(name in LEFT_OUT)),
);

function describeUnknown(name: string): string {
  const meant = findSimilarName(name, MODULE_OPTIONS.keys());
  const advice = LEFT_OUT[name] ?? (meant && `did you mean ${meant}?`);
  return `there is no option ${name}${advice ? `: ${advice}` : ''}`;
}

function toFlag(name: string, value: BiolithicOptions[string]): string[] {
  const option = MODULE_OPTIONS.get(name);
  if (!option) throw new ConfigError([describeUnknown(name)]);
  return value === undefined ? [] : [`--${option.flag}=${value}`];
}

const describeProblem = (problem: string): string =>
  `BiolithicModule: ${problem.replaceAll(/--([a-z-]+)/g, (_, flag: string) => toCamelCase(flag))}`;

/** It reads no environment variables: those are the host's. @throws ConfigError */
export function toSettings({ publishesEvents = true, ...options }: BiolithicOptions): Settings {
  try {
    if (typeof publishesEvents !== 'boolean') throw new ConfigError(['publishesEvents: must be true or false']);
    const flags = Object.entries(options).flatMap(([name, value]) => toFlag(name, value));
    const config = readConfig(flags, {});
    return { config, logger: createLogger(config.logLevel), publishesEvents };
  } catch (error) {
    throw error instanceof ConfigError ? new ConfigError(error.problems.map(describeProblem)) : error;
  }
}
