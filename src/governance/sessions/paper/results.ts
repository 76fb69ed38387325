// Puts a vote into words: its text, its quorum and its result.
import { ballotsNeededForQuorum, isForCouncil } from '#community';
import type { Language } from '#messages';
import { toldOutcomeOf, type Certificate } from '../../proposal-state/certificate.ts';
import { regenerateTitles } from '../../proposal-state/generated-titles.ts';
import { isElection, type Measure } from '../../proposal-state/measure.ts';
import { winnersOf } from '../../proposal-state/seats.ts';
import { groupByMark, type TableVote } from '../../proposal-state/table-vote.ts';
import type { Edition } from '../minutes/minutes.events.ts';
import type { Entry, MinutedEvent, MinutedVote, Wording } from '../minutes/votes.ts';
import { titleLookup, withCandidatesNamed } from '../../proposal-state/option-labels.ts';
import { fact, type Line, type Voice } from './line.ts';
import { paperWordsIn, type PaperWords } from './paper.words.ts';

/** Fills in the names of a generated title, such as “Ada becomes a steward”. */
export const withNames = <T extends Omit<Wording, 'prose'>>({ nameOf, language }: Voice, wording: T): T =>
  regenerateTitles(wording, nameOf, language);

/** Unlike a page, minutes name a candidate even if somebody wrote the option's title. */
export function minutedLabelLookup({ nameOf, words: { annex } }: Voice, measure: Measure): (code: string) => string {
  const name = (person: string, index: number) => nameOf(person) ?? annex.candidate({ number: index + 1 });
  return titleLookup(withCandidatesNamed(measure, name), annex.noChange);
}

export function describeCounts(
  certificate: Certificate,
  { counts }: PaperWords,
  titleOf: (code: string) => string,
): string {
  if ('election' in certificate) {
    const { ballots, abstain, election } = certificate;
    return counts.election({ ballots, abstain, elected: winnersOf(election).map(titleOf).join(', ') });
  }
  if (!('yes' in certificate)) return counts.none;
  const plain = counts.plain({ yes: certificate.yes, no: certificate.no, abstain: certificate.abstain });
  return certificate.hands ? counts.hands({ counts: plain, present: certificate.hands.present }) : plain;
}

/** Describes a vote's outcome and counts. */
export function describeVoteResult(
  language: Language,
  certificate: Certificate,
  titleOf: (code: string) => string,
): string {
  const words = paperWordsIn(language);
  return `${words.outcome[toldOutcomeOf(certificate)]} (${describeCounts(certificate, words, titleOf)})`;
}

const nameOutcome = ({ words }: Voice, { edition }: MinutedVote, certificate: Certificate): string =>
  words.outcome[edition === 1 ? certificate.outcome : toldOutcomeOf(certificate)];

function describeEvent(voice: Voice, vote: MinutedVote, what: MinutedEvent): string {
  const { wording, isInRoom } = vote;
  const { words } = voice;
  const { done } = words;
  switch (what.type) {
    case 'ProposalCertified': {
      const { measure } = withNames(voice, wording);
      const options = isElection(measure) ? measure.options : [];
      const titleOf = (code: string): string => options.find(({ option }) => option === code)?.title ?? code;
      // Any other vote may be in minutes that were approved with the options' titles.
      const counts = describeCounts(what.data, words, isInRoom ? minutedLabelLookup(voice, measure) : titleOf);
      return done.ProposalCertified({ outcome: nameOutcome(voice, vote, what.data), counts, roll: what.data.roll });
    }
    case 'ProposalFrozen':
      return done.ProposalFrozen({ isEmergency: Boolean(what.data.emergency) });
    case 'ProposalReturned':
      return done.ProposalReturned(what.data);
    case 'VotingExtended':
      return done.VotingExtended(what.data);
    case 'EnactmentFailed':
      return what.data.partly ? words.partlyEnacted : done.EnactmentFailed(what.data);
    default:
      return done[what.type]();
  }
}

function describeQuorum({ words }: Voice, certificate: Certificate): Line[] {
  if ('unopened' in certificate) return [];
  const { rule, roll, abstain } = certificate;
  const cast = 'election' in certificate ? certificate.ballots : certificate.yes + certificate.no;
  const turnout = rule.turnout && ballotsNeededForQuorum({ quorum: rule.turnout }, roll);
  return [
    fact(words.quorum({ needed: ballotsNeededForQuorum(rule, roll), roll, cast })),
    ...(turnout ? [fact(words.turnout({ needed: turnout, cast: cast + abstain }))] : []),
  ];
}

export function describeMajority(voice: Voice, certificate: Certificate): Line[] {
  const { rule, roll } = certificate;
  if (!isForCouncil(certificate)) return describeQuorum(voice, certificate);
  return [fact(voice.words.council.majority({ needed: ballotsNeededForQuorum(rule, roll), roll }))];
}

/** Before edition 6, a disowned mark stands among the others. */
export function describeMarks({ words, names }: Voice, { votes, disownedBy }: TableVote, edition: Edition): Line {
  const { marks, disownedMark } = words.table;
  const marked = groupByMark({ votes, disownedBy: edition < 6 ? [] : disownedBy }).map(
    ({ mark, isDisowned, people }) =>
      `${isDisowned ? disownedMark({ mark: marks[mark] }) : marks[mark]}: ${names(people)}.`,
  );
  return fact(marked.join(' '));
}

export const describeDisownings = ({ words, name }: Voice, { disownedBy }: TableVote): Line[] =>
  disownedBy.map((person) => ({ kind: 'change', text: words.table.disowned({ name: name(person) }) }));

/** Only members read the names. */
export function describeTableVote(voice: Voice, table: TableVote, edition: Edition): Line[] {
  const { words, names, name, mention, isMember } = voice;
  const witnesses = names(table.witnesses);
  const confirmed = words.table.confirmed({ name: mention(table.recordedBy), names: witnesses });
  if (!isMember) return [fact(table.restsOnTwo ? words.table.unnamed : confirmed)];
  const vouched = table.restsOnTwo
    ? words.table.vouched({ name: name(table.recordedBy), names: witnesses })
    : confirmed;
  return [describeMarks(voice, table, edition), fact(vouched), ...describeDisownings(voice, table)];
}

export function describeEntry(voice: Voice, vote: MinutedVote, { position, time, what }: Entry): Line {
  const text = `${voice.when(time)} – ${describeEvent(voice, vote, what)}.`;
  // A result whose record no longer stands is not stressed.
  return what.type === 'ProposalCertified' && (vote.table?.state ?? 'counted') === 'counted'
    ? { kind: 'result', text, strong: nameOutcome(voice, vote, what.data), position }
    : fact(text, position);
}

export interface Setting {
  /** The log position at which the meeting began. */
  readonly began: number;
  /** The title under which the vote is told. */
  readonly heading: string;
}

/** A motion from the floor is often all title, so a vote in the room quotes only what its heading does not say. */
function quoteText(
  voice: Voice,
  vote: MinutedVote,
  heading: string,
  how: Record<'isEarlier' | 'isOverride', boolean>,
): Line[] {
  const { title, prose, measure } = withNames(voice, vote.wording);
  const label = voice.words.votedOn({ title, ...how });
  if (!vote.isInRoom || how.isOverride) return [{ kind: 'quote', label, text: prose }];
  const text = withNames(voice, { title: prose, measure }).title === title ? '' : prose;
  if (title !== heading) return [{ kind: 'quote', label, text }];
  return text === '' ? [] : [{ kind: 'quote', text }];
}

export function describeVote(voice: Voice, vote: MinutedVote, { began, heading }: Setting): Line[] {
  return vote.entries.flatMap((entry): Line[] => {
    const { what, position } = entry;
    if (vote.table && what.type === 'ProposalFrozen') return [];
    if (what.type === 'ProposalWithdrawn')
      return [
        ...quoteText(voice, vote, heading, { isEarlier: false, isOverride: false }),
        describeEntry(voice, vote, entry),
      ];
    if (what.type !== 'ProposalCertified') return [describeEntry(voice, vote, entry)];
    const tellers = voice.names(what.data.hands?.tellers ?? []);
    return [
      ...quoteText(voice, vote, heading, { isEarlier: position <= began, isOverride: what.data.override === true }),
      ...describeMajority(voice, what.data),
      ...(vote.table ? describeTableVote(voice, vote.table, vote.edition) : []),
      describeEntry(voice, vote, entry),
      ...(tellers ? [fact(voice.words.tellers({ names: tellers }))] : []),
    ];
  });
}
