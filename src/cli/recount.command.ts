// The `recount` command: counts a certified vote again, straight from the log's file.
import { existsSync } from 'node:fs';
import { InvalidArgumentError, Option, type Command } from 'commander';
import type { DecisionRule, Outcome } from '#community';
import type { Config } from '#app/config.ts';
import {
  BALLOTS_KEY,
  ELECTION_METHODS,
  FRACTION,
  parseRuleParts,
  recountInquiry,
  THRESHOLD,
  type Counted,
  type Election,
  type ElectionMethod,
  winnersOf,
  type Extended,
  type Recount,
  type RecountQuery,
} from '#governance';
import { isUuid, Rejection } from '#kernel';
import { catalogue } from '#registry.ts';
import { openSecretsDirectory, readLogAsOf, type WholeLog } from '#runtime';
import { Failure } from '#app/failure.ts';
import { resolveLogFile, openConfiguredLog } from './log.ts';
import {
  readConfigForReading,
  LOG_OPTIONS,
  parsePositionArgument,
  addConfigOptions,
  type OptionName,
} from './options.ts';
import { formatNumber, printLine, formatTable } from './terminal.ts';

/** Includes the secrets directory, because reading secret ballots needs one of the service's keys. */
const RECOUNT_OPTIONS: readonly OptionName[] = [...LOG_OPTIONS, 'secrets'];

const EXTENDED: Readonly<Record<Extended, string>> = {
  LateSwing: 'a late swing',
  Outage: 'an outage',
  Both: 'an outage and a late swing',
};

interface RecountOptions {
  readonly quorum?: string;
  readonly turnout?: string;
  readonly threshold?: string;
  readonly floor?: string;
  readonly method?: ElectionMethod;
  readonly asOf?: number;
}

const fractionParser = (pattern: RegExp, example: string) => (text: string) => {
  if (!pattern.test(text)) throw new InvalidArgumentError(`It must be a fraction of whole numbers, as in ${example}.`);
  return text;
};

export function addRecountCommand(program: Command): void {
  const command: Command = addConfigOptions(
    program
      .command('recount')
      .argument('<proposal>', 'ProposalId', (text) => {
        if (!isUuid(text)) throw new InvalidArgumentError('It must be a ProposalId.');
        return text;
      })
      .description(
        'Recount a certified vote from the log, optionally under another rule. Works while the service runs, or on a backup with --data FILE',
      ),
    RECOUNT_OPTIONS,
  )
    .option(
      '--quorum <n/d>',
      'try another quorum: the share of the roll that must vote, not counting abstentions',
      fractionParser(FRACTION, '1/3'),
    )
    .option(
      '--turnout <n/d>',
      'try another turnout: the share of the roll that must vote, counting abstentions',
      fractionParser(FRACTION, '1/2'),
    )
    .option(
      '--threshold <n/d>',
      "try another threshold: the share of yes votes, not counting abstentions. 2/3 means at least two thirds; '>1/2' (in quotes) means more than half",
      fractionParser(THRESHOLD, '>1/2 or 2/3'),
    )
    .option(
      '--floor <n/d>',
      'try another floor: the share of the roll that must vote yes',
      fractionParser(FRACTION, '1/4'),
    )
    .addOption(new Option('--method <method>', 'count a vote between options by this method').choices(ELECTION_METHODS))
    .option(
      '--as-of <position>',
      'read the log only up to this position, to recount an earlier round',
      parsePositionArgument,
    )
    .action((proposal: string, options: RecountOptions) => printRecount(command, proposal, options));
}

async function printRecount(command: Command, proposal: string, options: RecountOptions): Promise<void> {
  const config = readConfigForReading(command, RECOUNT_OPTIONS);
  const reader = openConfiguredLog(config, resolveLogFile(config));
  try {
    const asOf = Math.min(options.asOf ?? Infinity, reader.head().position);
    const asked = {
      proposal,
      under: parseRuleParts(options),
      ...(options.method ? { method: options.method } : {}),
    };
    const { certificate, certificateHash, round, recounted, agrees, leftOut, otherwise } = await runRecount(
      readLogAsOf(reader, catalogue, asOf),
      asked,
      config,
    );
    const stated = toTableCells(certificate);
    const found = toTableCells(recounted);
    printLine(
      formatTable(
        ['', ...Object.keys(stated)],
        [
          ['certificate', ...Object.values(stated)],
          ['recounted', ...Object.values(found)],
        ],
      ),
    );
    for (const line of 'election' in recounted ? describeElection(recounted.election) : []) printLine(line);
    const { frozenAt, pollsClosedAt, rule, extended } = certificate;
    printLine(
      `Round ${round}, frozen at ${formatNumber(frozenAt)}, closed at ${formatNumber(pollsClosedAt)}${extended === undefined ? '' : `, after ${EXTENDED[extended]}`}, by ${describeRule(rule)}`,
    );
    printLine(`Certificate ${certificateHash}`);
    printLine(`Ballots     ${recounted.ballotsHash}`);
    for (const line of describePaperAndProvisional(recounted)) printLine(line);
    if (leftOut)
      throw new Failure(
        'RecountDiffers',
        `ballots were left out as spoiled that the keys on record open: those of ${leftOut.join(', ')}`,
      );
    if (recounted.spoiled)
      printLine(`Spoiled     ${formatNumber(recounted.spoiled)}: the keys on record open none of them`);
    if (otherwise) {
      const { rule: asked, outcome, election } = otherwise;
      const result = [outcome, ...winnersOf(election ?? {})].join(', ');
      printLine(`By ${describeRule(asked)}${election ? `, ${METHODS[election.method]}` : ''}: ${result}`);
    }
    if (!agrees) throw new Failure('RecountDiffers', 'the certificate does not say what the ballots on record say');
    printLine('The certificate agrees.');
  } finally {
    reader.close();
  }
}

function* describePaperAndProvisional({ paper, entered, provisional }: Recount['recounted']): Generator<string> {
  if (paper) {
    yield `On paper    ${formatNumber(paper.papers)} of ${formatNumber(paper.marked)} who were marked as having voted so, and ${formatNumber(paper.invalid)} invalid`;
    for (const { station, marked, papers, drawn } of paper.differences)
      yield `            ${station}: ${formatNumber(marked)} marked, ${formatNumber(papers)} papers, ${formatNumber(drawn)} more drawn by lot`;
  }
  if (entered) yield `Entered     ${formatNumber(entered)} by stewards, for members without a sign-in`;
  if (provisional)
    yield `Provisional ${formatNumber(provisional.upheld)} of ${formatNumber(provisional.claimed)} claims upheld`;
}

/**
 * Recounts a vote. The service's ballot key is loaded only if the ballots turn out to be secret.
 * @throws Rejection BallotsKeyNeeded if the key is needed and the secrets directory is missing
 */
async function runRecount(log: WholeLog, asked: RecountQuery, { secrets }: Config): Promise<Recount> {
  try {
    return await recountInquiry.answer(log, asked);
  } catch (error) {
    if (!(error instanceof Rejection) || error.name !== 'BallotsKeyNeeded' || !existsSync(secrets)) throw error;
    return recountInquiry.answer(log, {
      ...asked,
      key: openSecretsDirectory(secrets, { create: false }).key(BALLOTS_KEY),
    });
  }
}

/** The cells of one row in the table of results. */
function toTableCells(found: Counted & { readonly roll: number; readonly outcome: Outcome }): Record<string, string> {
  const { roll, outcome } = found;
  if ('unopened' in found) return { unopened: formatNumber(found.unopened), roll: formatNumber(roll), outcome };
  const { abstain } = found;
  const rest = { abstain: formatNumber(abstain), roll: formatNumber(roll), outcome };
  if (!('election' in found)) return { yes: formatNumber(found.yes), no: formatNumber(found.no), ...rest };
  return { ballots: formatNumber(found.ballots), ...rest, elected: winnersOf(found.election).join(', ') || '—' };
}

const METHODS: Readonly<Record<ElectionMethod, string>> = { approval: 'by approval', ranked: 'as a ranking' };

/** Describes how each option did in an election. */
function* describeElection(election: Election): Iterable<string> {
  const { eligible, tied } = election;
  if (election.method === 'approval')
    yield `Approvals   ${election.options.map((option, i) => `${option} ${formatNumber(election.approvals[i] ?? 0)}`).join(', ')}`;
  else yield `Order       ${election.order.map((group) => group.join(' = ')).join(' > ')}`;
  yield `Eligible    ${eligible.join(', ') || 'none'}`;
  if (tied) yield `Tied        ${tied.join(', ')}`;
}

const formatFraction = ({ n, d }: { readonly n: number; readonly d: number }): string => `${n}/${d}`;

const describeRule = ({ quorum, turnout, threshold, floor }: DecisionRule): string =>
  [
    `quorum ${formatFraction(quorum)}`,
    ...(turnout ? [`turnout ${formatFraction(turnout)}`] : []),
    `threshold ${threshold.strict ? '>' : ''}${formatFraction(threshold)}`,
    `floor ${formatFraction(floor)}`,
  ].join(', ');
