// The service's entry point: reads the configuration, starts the service, prints its address, and stops it cleanly.
import { OWN_VIEW_PREFIX } from '#engine/runtime/views';
import { existsSync } from 'node:fs';
import { enableCompileCache } from 'node:module';
import { relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { ConfigError, formatOptionsHelp, readConfig, TRIAL_DATA, type Config } from '#app/config.ts';
import type { Service } from '#app/service.ts';
import type { LogFileRejected } from '#event-log';
import { exitSoon } from '#app/exit.ts';

/** The command line, as it is called from the working directory. */
const COMMAND = relative('', fileURLToPath(new URL('../bin/biolithic', import.meta.url)));

/** 0 stopped cleanly, 1 could not start or failed, 2 bad options. */
export type ExitCode = 0 | 1 | 2;

/** Runs the service until it is told to stop. */
export async function start(argv: readonly string[]): Promise<ExitCode> {
  if (argv.includes('--help') || argv.includes('-h')) {
    process.stdout.write(`Usage: biolithic start [options]\n\n${formatOptionsHelp()}\n`);
    return 0;
  }
  let config: Config;
  try {
    config = readConfig(argv, process.env);
  } catch (error) {
    if (!(error instanceof ConfigError)) throw error;
    process.stderr.write(
      `${error.problems.map((problem) => `biolithic: ${problem}`).join('\n')}\nOptions: biolithic start --help\n`,
    );
    return 2;
  }
  return serve(config);
}

async function serve(config: Config): Promise<ExitCode> {
  const stop = listenForStopSignal();
  // The compile cache saves about a fifth of the startup time.
  enableCompileCache();
  let service: Service;
  try {
    service = await startAsConfigured(config);
  } catch (error) {
    process.stderr.write(`biolithic: ${describeFailedStart(error as StartError)}\n`);
    return error instanceof ConfigError ? 2 : 1;
  }
  process.stdout.write(describeData(service.config) + formatStartupMessage(service) + describeProjections(service));
  const signal = await stop.told();
  service.logger.info({ signal }, 'stopping');
  await service.close();
  return 0;
}

async function startAsConfigured(config: Config): Promise<Service> {
  // This loads every feature, so it comes before the check of their views.
  const { WebModule } = await import('#web/web.module.ts');
  const { startService } = await import('#app/service.ts');
  const { assertNoOtherViewIsDefined } = await import('#runtime');
  // `startService` cannot check this: tests call it in a process that has views of their own.
  assertNoOtherViewIsDefined((await import('#registry.ts')).views);
  if (config.example) return (await import('#cli/demonstrations.ts')).startExample(config);
  if (config.trial) return (await import('#cli/demonstrations.ts')).startTrial(config);
  return startService(WebModule, config);
}

type StartError = NodeJS.ErrnoException & Partial<Pick<LogFileRejected, 'why'>>;

function describeFailedStart({ name, message, code, why }: StartError): string {
  const cause = name === 'ConfigError' || name === 'Error' ? message : `${name}: ${message}`;
  if (code === 'EADDRINUSE') return `${cause}; take another port with --port or BIOLITHIC_PORT`;
  if (name === 'LogLocked') return `${cause}; if Biolithic is running already, use it or stop it first`;
  if (why === 'other-clock') return `${cause}; go on with --trial or --example, or name a new directory with --data`;
  return cause;
}

/**
 * Listens for SIGTERM and SIGINT. The returned `told()` resolves at the first signal, and a later one exits at once.
 * A signal during startup also exits at once, which is safe because no command has been accepted yet.
 */
function listenForStopSignal(): { told(): Promise<NodeJS.Signals> } {
  let settle: (signal: NodeJS.Signals) => void = () => process.exit(1);
  for (const name of ['SIGTERM', 'SIGINT'] as const) {
    process.on(name, () => {
      settle(name);
      // One Ctrl-C can arrive twice: from the terminal, and from npm or Nest, which pass it on.
      setTimeout(() => (settle = () => process.exit(1)), 1_000).unref();
    });
  }
  return {
    told: () =>
      new Promise((done) => {
        settle = done;
      }),
  };
}

const describeProjections = ({ url, stores }: Service): string =>
  stores.projections
    .status()
    .map(({ name, reason }) => `Projection: ${reason ?? `${url}/projections/${name.slice(OWN_VIEW_PREFIX.length)}`}\n`)
    .join('');

function describeData({ isPractice, example, trial, eventLog, namespace }: Config): string {
  if (isPractice)
    return 'This is a practice copy. It listens on loopback, writes mail to files, sends no push or webhook, and contacts no neighbour.\n';
  if (!(example || trial) || eventLog === 'sqlite') return '';
  return `The events are in EventStoreDB, in the namespace ${namespace}. The stream ${namespace}-events links them all.\n`;
}

function formatStartupMessage(service: Service): string {
  const { url, config, isFounded } = service;
  if (config.example)
    return `Open ${url}/ to look around in the example: a community with a year behind it, kept in ${config.data}\n`;
  if (config.trial && isFounded)
    return [
      `Open ${url}/ to go on with your trial, kept in ${config.data}`,
      `If you are signed out, get a link with: ${COMMAND} sign-in NAME --data ${config.data}\n`,
    ].join('\n');
  const log = config.eventLog === 'sqlite' ? 'a local log' : 'EventStoreDB';
  const lines = [
    `Biolithic listens on ${url} (API: ${url}/docs)`,
    `Data: ${config.data}, on ${log}${service.stores.clock.kind === 'simulated' ? ', with a simulated clock' : ''}`,
  ];
  const doubt = service.clockKeeper?.describeDoubt();
  if (doubt !== undefined) return `${lines.join('\n')}\nNot ready: ${doubt}\n`;
  if (service.openIdIssuer)
    lines.push(
      `People sign in with ${service.openIdIssuer.name}, which has to lead them back to ${service.openIdIssuer.returnUrl}`,
    );
  if (!isFounded && !config.trial && existsSync(TRIAL_DATA))
    lines.push(`This is not your trial in ${TRIAL_DATA}. To go on with that, stop this and add --trial.`);
  if (!isFounded) lines.push('', ...foundingInstructions(service));
  return `${lines.join('\n')}\n`;
}

function foundingInstructions(service: Service): string[] {
  const { config, openIdIssuer, url } = service;
  const byLink = () => [
    'There is no community here yet. To start one, open this link. It works once, until tomorrow:',
    '',
    `  ${service.foundingUrl()}`,
  ];
  if (config.issuer === undefined) return byLink();
  const byCode = `send POST ${url}/community with a token of ${config.issuer}, and "code": "${service.foundingCode()}"`;
  return openIdIssuer ? [...byLink(), '', `Or ${byCode}`] : [`There is no community here yet. To start one, ${byCode}`];
}

if (import.meta.main) {
  process.exitCode = await start(process.argv.slice(2));
  exitSoon();
}
