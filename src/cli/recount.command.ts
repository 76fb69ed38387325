// The `recount` command: counts a certified vote again, straight from the log's file.
import { existsSync } from 'node:fs';
import { InvalidArgumentError, Option, type Command } from 'commander';
import type { DecisionRule, Outcome } from '#community';
import type { Config } from '#app/config.ts';
import {
  BALLOTS_KEY,
  ELECTION_METHODS,
  FRACTION,
  partsOf,
  recount,
  THRESHOLD,
  type Counted,
  type Election,
  type ElectionMethod,
  type Extended,
  type Recount,
  type RecountAsked,
} from '#governance';
import { isUuid, Rejection } from '#kernel';
import { catalogue } from '#registry.ts';
import { openSecretsDirectory, wholeLog, type WholeLog } from '#runtime';
import { Failure } from './failure.ts';
import { logOrBackup, openLogOf } from './log.ts';
import { configOf, LOG, position, takes, type OptionName } from './options.ts';
import { grouped, say, table } from './terminal.ts';

/** Includes the secrets directory, because reading secret ballots needs one of the service's keys. */
const TAKEN: readonly OptionName[] = [...LOG, 'secrets'];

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

const matching = (pattern: RegExp, example: string) => (text: string) => {
  if (!pattern.test(text)) throw new InvalidArgumentError(`It must be a fraction of whole numbers, as in ${example}.`);
  return text;
};

export function addRecountCommand(program: Command): void {
  const command = takes(
    program
      .command('recount')
      .argument('<proposal>', 'ProposalId', (text) => {
        if (!isUuid(text)) throw new InvalidArgumentError('It must be a ProposalId.');
        return text;
      })
      .description(
        'Recount a certified vote from the log, optionally under another rule. Works while the service runs, or on a backup with --data FILE',
      ),
    TAKEN,
  )
    .option(
      '--quorum <n/d>',
      'try another quorum: the share of the roll that must vote, not counting abstentions',
      matching(FRACTION, '1/3'),
    )
    .option(
      '--turnout <n/d>',
      'try another turnout: the share of the roll that must vote, counting abstentions',
      matching(FRACTION, '1/2'),
    )
    .option(
      '--threshold <n/d>',
      "try another threshold: the share of yes votes, not counting abstentions. 2/3 means at least two thirds; '>1/2' (in quotes) means more than half",
      matching(THRESHOLD, '>1/2 or 2/3'),
    )
    .option('--floor <n/d>', 'try another floor: the share of the roll that must vote yes', matching(FRACTION, '1/4'))
    .addOption(new Option('--method <method>', 'count a vote between options by this method').choices(ELECTION_METHODS))
    .option('--as-of <position>', 'read the log only up to this position, to recount an earlier round', position)
    .action(async (proposal: string, options: RecountOptions) => {
      const config = configOf(command, TAKEN);
      const reader = openLogOf(config, logOrBackup(config));
      try {
        const asOf = Math.min(options.asOf ?? Infinity, reader.head().position);
        const asked = { proposal, under: partsOf(options), ...(options.method ? { method: options.method } : {}) };
        const { certificate, certificateHash, round, recounted, agrees, leftOut, otherwise } = await counted(
          wholeLog(reader, catalogue, asOf),
          asked,
          config,
        );
        const [stated, found] = [cells(certificate), cells(recounted)];
        say(
          table(
            ['', ...Object.keys(stated)],
            [
              ['certificate', ...Object.values(stated)],
              ['recounted', ...Object.values(found)],
            ],
          ),
        );
        for (const line of 'election' in recounted ? fared(recounted.election) : []) say(line);
        const { frozenAt, pollsClosedAt, rule, extended } = certificate;
        say(
          `Round ${round}, frozen at ${grouped(frozenAt)}, closed at ${grouped(pollsClosedAt)}${extended === undefined ? '' : `, after ${EXTENDED[extended]}`}, by ${inWords(rule)}`,
        );
        say(`Certificate ${certificateHash}`);
        say(`Ballots     ${recounted.ballotsHash}`);
        for (const line of beside(recounted)) say(line);
        if (leftOut)
          throw new Failure(
            'RecountDiffers',
            `ballots were left out as spoiled that the keys on record open: those of ${leftOut.join(', ')}`,
          );
        if (recounted.spoiled) say(`Spoiled     ${grouped(recounted.spoiled)}: the keys on record open none of them`);
        if (otherwise) {
          const { rule: asked, outcome, election } = otherwise;
          say(
            `By ${inWords(asked)}${election ? `, ${METHODS[election.method]}` : ''}: ${outcome}${election?.elected === undefined ? '' : `, ${election.elected}`}`,
          );
        }
        if (!agrees) throw new Failure('RecountDiffers', 'the certificate does not say what the ballots on record say');
        say('The certificate agrees.');
      } finally {
        reader.close();
      }
    });
}

/** Describes the paper ballots and the provisional ballots. */
function* beside({ paper, provisional }: Recount['recounted']): Generator<string> {
  if (paper) {
    yield `On paper    ${grouped(paper.papers)} of ${grouped(paper.marked)} who were marked as having voted so, and ${grouped(paper.invalid)} invalid`;
    for (const { station, marked, papers, drawn } of paper.differences)
      yield `            ${station}: ${grouped(marked)} marked, ${grouped(papers)} papers, ${grouped(drawn)} more drawn by lot`;
  }
  if (provisional) yield `Provisional ${grouped(provisional.upheld)} of ${grouped(provisional.claimed)} claims upheld`;
}

/**
 * Loads the service's key only if the ballots are secret. @throws Rejection BallotsKeyNeeded if the secrets are not
 * available
 */
async function counted(log: WholeLog, asked: RecountAsked, { secrets }: Config): Promise<Recount> {
  try {
    return await recount.answer(log, asked);
  } catch (error) {
    if (!(error instanceof Rejection) || error.name !== 'BallotsKeyNeeded' || !existsSync(secrets)) throw error;
    return recount.answer(log, { ...asked, key: openSecretsDirectory(secrets, { create: false }).key(BALLOTS_KEY) });
  }
}

/** The cells of one row in the table of results. */
function cells(found: Counted & { readonly roll: number; readonly outcome: Outcome }): Record<string, string> {
  const { roll, outcome } = found;
  if ('unopened' in found) return { unopened: grouped(found.unopened), roll: grouped(roll), outcome };
  const { abstain } = found;
  const rest = { abstain: grouped(abstain), roll: grouped(roll), outcome };
  if (!('election' in found)) return { yes: grouped(found.yes), no: grouped(found.no), ...rest };
  return { ballots: grouped(found.ballots), ...rest, elected: found.election.elected ?? '—' };
}

const METHODS: Readonly<Record<ElectionMethod, string>> = { approval: 'by approval', ranked: 'as a ranking' };

/** Describes how each option did in an election. */
function* fared(election: Election): Iterable<string> {
  const { eligible, tied } = election;
  if (election.method === 'approval')
    yield `Approvals   ${election.options.map((option, i) => `${option} ${grouped(election.approvals[i] ?? 0)}`).join(', ')}`;
  else yield `Order       ${election.order.map((group) => group.join(' = ')).join(' > ')}`;
  yield `Eligible    ${eligible.join(', ') || 'none'}`;
  if (tied) yield `Tied        ${tied.join(', ')}`;
}

const part = ({ n, d }: { readonly n: number; readonly d: number }): string => `${n}/${d}`;

const inWords = ({ quorum, turnout, threshold, floor }: DecisionRule): string =>
  [
    `quorum ${part(quorum)}`,
    ...(turnout ? [`turnout ${part(turnout)}`] : []),
    `threshold ${threshold.strict ? '>' : ''}${part(threshold)}`,
    `floor ${part(floor)}`,
  ].join(', ');
