// Puts a vote into words: its text, its quorum and its result.
import { ballotsNeededForQuorum } from '#community';
import type { Language } from '#messages';
import type { Certificate } from '../../proposal-state/certificate.ts';
import { regenerateTitles } from '../../proposal-state/generated-titles.ts';
import { isElection } from '../../proposal-state/measure.ts';
import { winnersOf } from '../../proposal-state/seats.ts';
import type { Entry, MinutedEvent, MinutedVote, Wording } from '../minutes/votes.ts';
import { fact, type Line, type Voice } from './line.ts';
import { paperWordsIn, type PaperWords } from './paper.words.ts';

/** Fills in the names of a generated title, such as “Ada becomes a steward”. */
export const withNames = <T extends Omit<Wording, 'prose'>>({ nameOf, language }: Voice, wording: T): T =>
  regenerateTitles(wording, nameOf, language);

function describeCounts(certificate: Certificate, { counts }: PaperWords, titleOf = (code: string) => code): string {
  if ('election' in certificate) {
    const { ballots, abstain, election } = certificate;
    return counts.election({ ballots, abstain, elected: winnersOf(election).map(titleOf).join(', ') });
  }
  if (!('yes' in certificate)) return counts.none;
  const plain = counts.plain({ yes: certificate.yes, no: certificate.no, abstain: certificate.abstain });
  return certificate.hands ? counts.hands({ counts: plain, present: certificate.hands.present }) : plain;
}

/** Describes a vote's outcome and counts. */
export function describeVoteResult(language: Language, certificate: Certificate): string {
  const words = paperWordsIn(language);
  return `${words.outcome[certificate.outcome]} (${describeCounts(certificate, words)})`;
}

function describeEvent(voice: Voice, { measure }: Wording, what: MinutedEvent): string {
  const { words } = voice;
  const { done } = words;
  switch (what.type) {
    case 'ProposalCertified': {
      const options = isElection(measure) ? measure.options : [];
      const titleOf = (code: string): string => options.find(({ option }) => option === code)?.title ?? code;
      const { outcome, roll } = what.data;
      return done.ProposalCertified({
        outcome: words.outcome[outcome],
        counts: describeCounts(what.data, words, titleOf),
        roll,
      });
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

export function describeEntry(voice: Voice, vote: MinutedVote, { position, time, what }: Entry): Line {
  const text = `${voice.when(time)} – ${describeEvent(voice, withNames(voice, vote.wording), what)}.`;
  return what.type === 'ProposalCertified'
    ? { kind: 'result', text, strong: voice.words.outcome[what.data.outcome], position }
    : fact(text, position);
}

/** @param began the log position at which the meeting began */
export function describeVote(voice: Voice, vote: MinutedVote, began: number): Line[] {
  const { words } = voice;
  const { title, prose } = withNames(voice, vote.wording);
  return vote.entries.flatMap((entry): Line[] => {
    const { what, position } = entry;
    if (what.type !== 'ProposalCertified') return [describeEntry(voice, vote, entry)];
    const tellers = voice.names(what.data.hands?.tellers ?? []);
    return [
      {
        kind: 'quote',
        label: words.votedOn({ title, isEarlier: position <= began, isOverride: what.data.override === true }),
        text: prose,
      },
      ...describeQuorum(voice, what.data),
      describeEntry(voice, vote, entry),
      ...(tellers ? [fact(words.tellers({ names: tellers }))] : []),
    ];
  });
}
