// Asks the service three questions about the past, once the story's year has been played.
import { decideVoteOutcome, type DecisionRule } from '#community';
import { Failure } from '#app/failure.ts';
import type { Player } from '../play/player.ts';
import { printLine } from '../terminal.ts';

interface LotThen {
  readonly material: string;
  readonly amount: string;
  readonly unit: string;
  readonly custodian: string;
  readonly location: string;
}

interface Refusal {
  readonly party: string;
  readonly at: string;
  readonly charterRevision: number;
  readonly clauses: readonly { readonly protocol: string; readonly words: string }[];
}

interface ProposalThen {
  readonly state: string;
  readonly outcome: string | null;
  readonly rule: DecisionRule;
  readonly rollSize: number;
  readonly counts: { readonly yes: number; readonly no: number; readonly abstain: number };
}

const READER = 'iva';

export async function askQuestionsAboutThePast(player: Player): Promise<void> {
  await askWhoHeldTheCanopy(player);
  await askWhichProtocolRefused(player);
  await askOutcomeAtNoon(player);
}

async function askWhoHeldTheCanopy(player: Player): Promise<void> {
  printLine('\n1. Who held the great canopy the day before the blockade?');
  const path = '/lots/{canopy}?asOf=2147-09-11T12:00:00Z';
  const then = await player.read<LotThen>(READER, path);
  const now = await player.read<LotThen>(READER, '/lots/{canopy}');
  printRequest(path);
  printLine(
    `   ${await fetchPartyName(player, then.custodian)}, at "${then.location}": ${then.amount} ${then.unit} of ${then.material}. Today it is with the ${await fetchPartyName(player, now.custodian)}.`,
  );
  assertStoryFact('the canopy was on the carnival ground', then.custodian === player.names.get('carnival-ground'));
  assertStoryFact('the canopy is in the mycelial network', now.custodian === player.names.get('mycelial-network'));
}

async function askWhichProtocolRefused(player: Player): Promise<void> {
  printLine('\n2. Which protocol refused this?');
  const path = '/refused-requests/{carnival-refusal}';
  const { party, at, clauses, charterRevision } = await player.read<Refusal>(READER, path);
  printRequest(path);
  printLine(
    `   A request of ${await fetchPartyName(player, party)} on ${at.slice(0, 10)}, judged under revision ${charterRevision} of the charter, by ${clauses.length === 1 ? 'this clause' : 'these clauses'}:`,
  );
  for (const { protocol, words } of clauses) {
    const inForce = `/protocols/${protocol}?asOf=${at}`;
    const { enactedAt } = await player.read<{ readonly enactedAt: string }>(READER, inForce);
    printLine(`   · ${words} In force since ${enactedAt.slice(0, 16).replace('T', ' ')}.`);
  }
  assertStoryFact(
    'the blockade refused it',
    clauses.some(({ protocol }) => protocol === 'blockade'),
  );
}

async function askOutcomeAtNoon(player: Player): Promise<void> {
  printLine(
    '\n3. What would the outcome of Waste Sovereignty have been at noon on 11 April, before the accounts were filed?',
  );
  const path = '/proposals/{sovereignty}?asOf=2147-04-11T12:00:00Z';
  const then = await player.read<ProposalThen>(READER, path);
  const now = await player.read<ProposalThen>(READER, '/proposals/{sovereignty}');
  const outcome = decideVoteOutcome(then.rule, { ...then.counts, roll: then.rollSize });
  printRequest(path);
  printLine(
    `   ${outcome}: ${formatCounts(then)} of ${then.rollSize} on the roll. At the close it ${now.outcome}: ${formatCounts(now)}.`,
  );
  assertStoryFact('it would have failed at noon', outcome === 'NotApproved');
  assertStoryFact('it passed in the end', now.outcome === 'passed');
}

const formatCounts = ({ counts: { yes, no, abstain } }: ProposalThen): string =>
  `${yes} yes, ${no} no, ${abstain} abstain`;

const printRequest = (path: string): void => printLine(`   GET ${path}`);

async function fetchPartyName(player: Player, party: string): Promise<string> {
  return (await player.read<{ readonly name: string }>(READER, `/parties/${party}`)).name;
}

/** @throws Failure UnexpectedAnswer */
function assertStoryFact(what: string, holds: boolean): void {
  if (!holds) throw new Failure('UnexpectedAnswer', `the story says that ${what}; the service does not`);
}
