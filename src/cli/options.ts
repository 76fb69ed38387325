// Adds the service's options to other commands, using the same option table as the service.
import { InvalidArgumentError, Option, type Command } from 'commander';
import { assertIsNotBackup } from '#app/backups/backup-files.ts';
import { listEventLogWarnings, readConfig, type Config } from '#app/config.ts';
import { OPTIONS } from '#app/options.ts';
import { printNote } from './terminal.ts';

export type OptionName = keyof typeof OPTIONS;

/** The options of every command that opens a data directory's log. */
export const LOG_OPTIONS: readonly OptionName[] = ['data', 'namespace'];
const ALL_OPTIONS = Object.keys(OPTIONS) as OptionName[];

/** Adds service options to a command, with the same flags, variables, defaults and validation. */
export function addConfigOptions(command: Command, names: readonly OptionName[]): Command {
  for (const name of names) {
    const { flag, takes: value, help, env, default: byDefault } = OPTIONS[name];
    const flags = value === '' ? `--${flag}` : `--${flag} <${value.replace(/ \| .*/, '…')}>`;
    const origin = byDefault === undefined || value === '' ? `[${env}]` : `[${env}, default ${byDefault}]`;
    command.addOption(new Option(flags, `${help.replaceAll('`', '')} ${origin}`));
  }
  return command;
}

/**
 * These flags confirm that it is safe to run the service. Other commands do not serve requests, so they always pass
 * them.
 */
const NOT_SERVING = ['allowLocalIssuer', 'shared'] as const satisfies readonly OptionName[];

export function flagValueOf(command: Command, name: OptionName): unknown {
  return command.getOptionValue(OPTIONS[name].flag.replace(/-([a-z])/g, (_, letter: string) => letter.toUpperCase()));
}

/** Whether the user set this option, with its flag or its variable. */
export const isGiven = (command: Command, name: OptionName): boolean =>
  (flagValueOf(command, name) ?? process.env[OPTIONS[name].env]) !== undefined;

/**
 * Reads the configuration from this command's flags and variables, considering only the named options.
 * @throws ConfigError, also if the data is a backup
 */
export function readCommandConfig(command: Command, names: readonly OptionName[]): Config {
  const config = readConfigForReading(command, names);
  assertIsNotBackup(config.data, [config.secrets, config.evidence]);
  return config;
}

/** For a command that may look at a backup. @throws ConfigError */
export function readConfigForReading(command: Command, names: readonly OptionName[]): Config {
  const others = new Set<string>(ALL_OPTIONS.filter((name) => !names.includes(name)).map((name) => OPTIONS[name].env));
  const env = Object.fromEntries(Object.entries(process.env).filter(([name]) => !others.has(name)));
  const argv = names.flatMap((name) => {
    const { flag } = OPTIONS[name];
    const value = flagValueOf(command, name);
    if (value === undefined) return [];
    return value === true ? [`--${flag}`] : [`--${flag}=${String(value)}`];
  });
  const config = readConfig([...argv, ...NOT_SERVING.map((name) => `--${OPTIONS[name].flag}`)], env);
  for (const warning of listEventLogWarnings(config)) printNote(`biolithic: ${warning}`);
  return config;
}

/** Parses a log position from the command line. @throws InvalidArgumentError */
export function parsePositionArgument(text: string): number {
  if (!/^[0-9]{1,15}$/.test(text)) throw new InvalidArgumentError('It must be a whole number.');
  return Number(text);
}
