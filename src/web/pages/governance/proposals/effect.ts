// Describes in sentences what a proposal would do. Pure.
import { countedAs, findOutsidePartyOf } from '#community';
import { describeRuleChanges, type RuleChange } from '#web/pages/community/charter/changes.ts';
import type { TextChange } from '#web/pages/community/charter/text-change.tsx';
import { isSameName } from '#engine/kernel/names';
import { isolate } from '#messages';
import { describeTerm, materialInWords, formatDuration, measureInWords } from '#web/kit/clause.ts';
import { findRuleLink } from '#web/kit/rules.ts';
import type { Visit } from '#web/visit.ts';
import { inMood, regenerateTitles } from '#governance/proposal-state/generated-titles.ts';
import {
  isElection,
  sharedTermOf,
  type ChooseOne,
  type Measure,
  type Option,
  firstDayOf,
} from '#governance/proposal-state/measure.ts';
import { recallsAfter, seatsOf } from '#governance/proposal-state/seats.ts';
import {
  findVisibleProposal,
  type GovernanceTables,
  type ProposalRow,
} from '#governance/protocol-status/protocol-status.queries.ts';
import { labelOptions, nameCandidate, optionTitleOf } from './candidates.ts';
import { describeReElection, hasMissedSeat, hasStayedOn, noteIfCandidateLeft, isPartlyEnacted } from './seating.ts';
import { isStatement, proposalStageOf, isStillAhead } from './state.ts';
import { compareWithProtocol, type ProtocolChanges } from './protocol-changes.tsx';
import { after, readsCommunity } from '#kernel';
import { findVotesWon, isWhollyForgone, listWonTerms } from '#governance/protocol-status/won-terms.queries.ts';

export interface OptionShown {
  readonly title: string;
  /** The option's description. Undefined if it would only repeat the title. */
  readonly prose: string | undefined;
  readonly says: readonly string[];
  readonly textChange?: TextChange;
}

export interface Effect {
  /** One sentence for each effect. */
  readonly sentences: readonly string[];
  readonly rules: readonly RuleChange[];
  readonly textChange?: TextChange;
  readonly options: readonly OptionShown[];
  /** Set if it would replace a protocol. This then stands in for the sentences. */
  readonly changes?: ProtocolChanges | undefined;
  readonly requires: ReturnType<typeof requirementsOf>;
}

type Called = Pick<ProposalRow, 'frozenAt' | 'holders'>;

/** Once a vote is called, the rules that its measure names keep the titles that the voters saw. */
const ruleTitleLookup =
  ({ viewer }: Visit, tables: GovernanceTables | undefined, vote?: Called) =>
  (id: string) => {
    if (!tables) return undefined;
    const decision = findVisibleProposal(tables, viewer, id);
    const rule = findRuleLink(tables, id, vote?.frozenAt ?? Infinity);
    return (rule ?? (decision && tables.resolution.get(id)) ?? decision)?.title;
  };

/** Replaces the first sentence about a role for somebody who is re-elected to it. */
function withReElection(visit: Visit, measure: Measure, vote: Called | undefined, sentences: readonly string[]) {
  const reElection = describeReElection(visit, measure, vote?.frozenAt);
  return reElection === undefined ? sentences : sentences.with(0, `${reElection}.`);
}

const optionInWords = ({ title, prose, says }: OptionShown): string =>
  [isolate(title), [prose ?? [], says].flat().join(' ')].filter(Boolean).join(': ');

/** Says what somebody from outside would read as an auditor. Visitors learn neither who it is, nor whom they represent. */
function warnOfOutsideAuditor(visit: Visit, measure: Measure, vote?: Called): string[] {
  if (measure.kind !== 'grant-role' || measure.role !== 'auditor') return [];
  const party = findOutsidePartyOf(visit.people, measure.person, vote?.frozenAt ?? Infinity);
  if (!party) return [];
  const name = visit.nameOf(measure.person);
  return [visit.words.parties.outsideAuditor({ name, party: visit.name(party) })];
}

/**
 * Describes each effect of a measure in one sentence. With `tables`, protocols and barriers are named by their titles.
 */
export function describeMeasureEffects(
  visit: Visit,
  measure: Measure,
  tables?: GovernanceTables,
  vote?: Called,
): readonly string[] {
  if (isElection(measure)) {
    if (!sharedTermOf(measure))
      return measure.options.map((option) => optionInWords(describeOption(visit, option, tables, vote)));
    const candidates = describeCandidates(visit, measure);
    return [
      ...describeSeatsAtStake(visit, measure, vote),
      visit.words.decisions.elections.candidates({ names: visit.say.list(candidates.map(({ title }) => title)) }),
      ...candidates.filter(({ prose }) => prose).map(optionInWords),
    ];
  }
  return [
    ...withReElection(visit, measure, vote, measureInWords(visit, measure, ruleTitleLookup(visit, tables, vote))),
    ...warnOfOutsideAuditor(visit, measure, vote),
    ...describeRuleChanges(visit, measure).map(({ rule, becomes }) => `${rule}: ${becomes}`),
  ];
}

/** Returns the prose, or undefined if the proposer wrote none. In that case the stored prose is a copy of the title. */
export function writtenProseOf(
  visit: Visit,
  { title, prose, measure }: Pick<ProposalRow, 'title' | 'prose' | 'measure'>,
) {
  const plain = (words: string): string =>
    regenerateTitles(inMood({ title: words, measure }, 'done'), () => undefined, visit.say.language).title;
  return plain(prose) === plain(title) ? undefined : prose;
}

function describeOption(visit: Visit, option: Option, tables?: GovernanceTables, vote?: Called): OptionShown {
  const { measure } = option;
  const title = optionTitleOf(visit, option, vote?.frozenAt);
  const says = isStatement(measure)
    ? [visit.words.decisions.nothingElse, ...(measure.kind === 'resolution' ? measureInWords(visit, measure) : [])]
    : describeMeasureEffects(visit, measure, tables, vote);
  return { title, prose: writtenProseOf(visit, option), says: says.filter((one) => one !== `${title}.`) };
}

/** A title that a person wrote is followed by the name of whom it would elect. */
const describeCandidates = (visit: Visit, election: ChooseOne): OptionShown[] =>
  labelOptions(visit, election).map(({ title, measure }, index) => {
    const name = 'person' in measure ? nameCandidate(visit, measure.person, index) : title;
    const prose = writtenProseOf(visit, election.options[index] as Option);
    return { title: name === title ? title : `${isolate(title)} (${isolate(name)})`, prose, says: [] };
  });

/** Says how many people an election to a role elects, and what becomes of its holders. */
function describeSeatsAtStake(visit: Visit, election: ChooseOne, vote?: Called): string[] {
  const { elections: words } = visit.words.decisions;
  const { role, ...days } = sharedTermOf(election) ?? {};
  if (!role) return [];
  const term = [
    ...describeTerm(visit, days),
    ...election.options.flatMap(({ measure }) => warnOfOutsideAuditor(visit, measure, vote)),
  ];
  const all = vote?.holders ?? [...visit.people.role.scan({ role })].map(({ person }) => person);
  const present = all.filter((person) => !election.runoff?.elected.includes(person));
  const names = readsCommunity(visit.viewer) ? visit.say.list(present.map((one) => visit.name(one)).toSorted()) : '';
  const elect = words.elect({ posts: words.posts[role]({ count: seatsOf(election) }) });
  const spared = election.runoff?.elected.length ? [visit.words.room.firstRoundStands] : [];
  if (election.replacesHolders) return [elect, words.replaces({ names }), ...spared, ...term];
  const from = firstDayOf(election);
  const isHandedOver =
    from !== undefined && [...visit.people.role.scan({ role })].every(({ until }) => until !== null && until <= from);
  return [names === '' || isHandedOver ? elect : `${elect} ${words.keeps}`, ...term];
}

/** A vote may register a namesake, even of an expelled party, but its voters must know. */
function noteIfPartyExists({ people, words }: Visit, measure: Measure): string | undefined {
  if (measure.kind !== 'register-party') return undefined;
  const namesakes = [...people.party.scan()]
    .filter(({ name, formerNames }) => [name, ...formerNames].some((one) => isSameName(one, measure.name)))
    .map(({ key }) => people.party.require(countedAs(people, key)))
    .filter(({ standing }) => standing !== 'retired');
  const known = namesakes.find(({ standing }) => standing === 'expelled') ?? namesakes[0];
  return known && words.parties.secondEntry({ name: known.name, isExpelled: known.standing === 'expelled' });
}

function noteTermsEnded(visit: Visit, tables: GovernanceTables, measure: Measure): string[] {
  if (measure.kind !== 'recall-role') return [];
  const name = visit.capitalisedName(measure.person);
  return findVotesWon(listWonTerms(tables), measure).map((id) =>
    visit.words.decisions.elections.won.ends({ name, title: tables.proposal.require(id).title }),
  );
}

/** An emergency decision ends before its own last day, unless it is ratified. */
export function noteEmergencyLimit(visit: Visit, { emergency, measure, frozenTime }: ProposalRow): string[] {
  const until = 'until' in measure ? measure.until : undefined;
  const isCut = emergency && until && frozenTime && until > after(frozenTime, emergency.effect);
  return isCut ? [visit.words.guardians.emergencies.endsSooner({ time: formatDuration(visit, emergency.effect) })] : [];
}

export function describeProposalEffect(visit: Visit, tables: GovernanceTables, row: ProposalRow): Effect {
  const { measure } = row;
  const requires = requirementsOf(visit, tables, row);
  if (isPartlyEnacted(row)) {
    const sentences = (row.orders ?? []).flatMap((order) =>
      order.isDone ? describeMeasureEffects(visit, order, tables, row) : [],
    );
    return { sentences, rules: [], options: [], requires };
  }
  const isAhead = isStillAhead(proposalStageOf(tables, row));
  const notesOn = (one: Measure): string[] =>
    isAhead
      ? [noteIfCandidateLeft(visit, one) ?? noteIfPartyExists(visit, one) ?? noteTermsEnded(visit, tables, one)].flat()
      : [];
  if (isElection(measure)) {
    // Once it is decided, only its winners change anything, and the holders whom they replace.
    const winners = row.elected === null || row.state === 'needs-rebase' ? null : row.winners;
    const candidates = !winners && sharedTermOf(measure) ? describeCandidates(visit, measure) : [];
    const options = measure.options
      .filter(({ option }) => winners?.includes(option) ?? true)
      .filter(({ option }) => !row.forgone || isWhollyForgone(row) || !hasMissedSeat(visit, row, option))
      .map((one, index): OptionShown => {
        const shown = candidates[index] ?? describeOption(visit, one, tables, row);
        return one.measure.kind === 'change-charter-text'
          ? { ...shown, says: [], textChange: one.measure }
          : { ...shown, says: [...shown.says, ...notesOn(one.measure)] };
      });
    const forgoers = (row.forgone ?? []).map(({ person }) => person);
    const recalled = (row.orders ?? []).flatMap(({ kind, person }) => (kind === 'recall-role' ? person : []));
    const holders = [...new Set([...(row.holders ?? []), ...recalled])].filter(
      (person) => !hasStayedOn(visit, row, person),
    );
    const sentences = winners
      ? recallsAfter(measure, winners, holders, forgoers).flatMap((recall) => measureInWords(visit, recall))
      : describeSeatsAtStake(visit, measure, row);
    return { sentences, rules: [], options, requires };
  }
  if (measure.kind === 'change-charter-text')
    return { sentences: [], rules: [], textChange: measure, options: [], requires };
  const changes = compareWithProtocol(visit, tables, row);
  if (changes) return { sentences: [], rules: [], options: [], changes, requires };
  return {
    sentences: [
      ...(isStatement(measure) ? [visit.words.decisions.nothingElse] : []),
      ...withReElection(visit, measure, row, measureInWords(visit, measure, ruleTitleLookup(visit, tables, row))),
      ...warnOfOutsideAuditor(visit, measure, row),
      ...noteEmergencyLimit(visit, row),
      ...notesOn(measure),
    ],
    rules: describeRuleChanges(visit, measure),
    options: [],
    requires,
  };
}

/** The proposals that this one depends on. The title is undefined for any that the reader may not see. */
const requirementsOf = ({ viewer }: Visit, tables: GovernanceTables, { requires }: ProposalRow) =>
  requires.map((id) => ({ id, title: findVisibleProposal(tables, viewer, id)?.title }));

/**
 * A short headline for a proposal that bans outsiders from receiving materials, such as "nobody from outside gets our
 * glass". Undefined if the proposal does anything else, or has been decided.
 */
export function proposalHeadlineOf(visit: Visit, tables: GovernanceTables, row: ProposalRow): string | undefined {
  const { measure } = row;
  const [clause, ...more] = measure.kind === 'adopt-protocol' ? measure.clauses : [];
  if (proposalStageOf(tables, row) !== 'undecided' || clause?.kind !== 'untouchable' || more.length > 0)
    return undefined;
  const { parties, materials, exceptions, quotas = [], mandates = [] } = clause;
  if (parties !== 'all-external' || materials === 'all' || [exceptions, quotas, mandates].flat().length > 0)
    return undefined;
  const known = tables.protocol.get(row.protocol ?? '')?.clauses ?? [];
  const already = known.flatMap((one) => (one.materials === 'all' ? [] : one.materials));
  const added = materials.filter((code) => !already.includes(code));
  // It must not hide that an amendment also gives something up.
  const drops = already.some((code) => !materials.includes(code)) || known.some((one) => one.materials === 'all');
  return drops || added.length === 0 || added.length > 3
    ? undefined
    : visit.words.decisions.nobodyGets({
        materials: visit.say.list(
          added.map((code) => materialInWords(visit, code)),
          'disjunction',
        ),
      });
}
