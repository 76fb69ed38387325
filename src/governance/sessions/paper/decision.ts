// Puts a vote by ballot or by hands into words, as minutes do since 2.0: first what was decided, and then the count.
import { isForCouncil } from '#community';
import { toldOutcomeOf, type Certificate } from '../../proposal-state/certificate.ts';
import { sharedTermOf } from '../../proposal-state/measure.ts';
import { winnersOf } from '../../proposal-state/seats.ts';
import { listResults, type MinutedEvent, type MinutedVote } from '../minutes/votes.ts';
import { describeLead } from './lead.ts';
import { fact, type Line, type Voice } from './line.ts';
import {
  describeCounts,
  describeEntry,
  describeMajority,
  describeVote,
  minutedLabelLookup,
  withNames,
  type Setting,
} from './results.ts';

/** After these, a result has decided nothing. */
const VOIDING: readonly MinutedEvent['type'][] = ['ProposalReturned', 'ProposalAnnulled', 'VetoUpheld'];

function describeWinners(voice: Voice, vote: MinutedVote, certificate: Certificate): Line[] {
  if (!('election' in certificate)) return [];
  const { measure } = withNames(voice, vote.wording);
  const winners = winnersOf(certificate.election).map(minutedLabelLookup(voice, measure)).join(', ');
  const text = voice.words.decision[sharedTermOf(measure) ? 'elected' : 'chosen']({ winners });
  return [{ kind: 'result', text, strong: text }];
}

function describeResult(
  voice: Voice,
  vote: MinutedVote,
  result: ReturnType<typeof listResults>[number],
  heading: string,
): Line[] {
  const { words } = voice;
  const { certificate, position, time } = result;
  const told = toldOutcomeOf(certificate);
  const isVoid = vote.entries.some(({ what }) => VOIDING.includes(what.type));
  const isLost = told === 'NotApproved' && !('election' in certificate);
  const counted = isLost ? 'rejected' : told === 'passed' ? 'carried' : 'undecided';
  const verdict = isVoid && counted !== 'undecided' ? 'void' : counted;
  const { title, prose, measure } = withNames(voice, vote.wording);
  // Only a resolution's text is what was decided. Any other's gives the proposer's reasons.
  const text = measure.kind === 'resolution' ? prose : title;
  const counts =
    'election' in certificate
      ? words.decision.ballots({ ballots: certificate.ballots, abstain: certificate.abstain })
      : describeCounts(certificate, words, minutedLabelLookup(voice, measure));
  const voted = (isForCouncil(certificate) ? words.table.result : words.decision.voted)({
    day: voice.day(time),
    counts,
  });
  const tellers = voice.names(certificate.hands?.tellers ?? []);
  return [
    ...describeLead(voice, vote.edition, { verdict, title, text, heading }),
    ...(isVoid && vote.edition >= 6 ? [] : describeWinners(voice, vote, certificate)),
    {
      kind: 'result',
      text:
        told === 'passed' || isLost ? voted : `${voted} ${words.decision.outcome({ outcome: words.outcome[told] })}`,
      position,
    },
    ...describeMajority(voice, certificate),
    ...(tellers ? [fact(words.tellers({ names: tellers }))] : []),
  ];
}

/** A vote without a result, and the overriding of a veto, are told step by step. */
export function describeDecision(voice: Voice, vote: MinutedVote, setting: Setting): Line[] {
  const [result] = listResults(vote);
  if (!result) return describeVote(voice, vote, setting);
  const entries = vote.entries.filter(({ position }) => position > result.position);
  const extensions = vote.entries.filter(
    ({ what, position }) => what.type === 'VotingExtended' && position < result.position,
  );
  return [
    ...describeResult(voice, vote, result, setting.heading),
    ...extensions.map((entry) => describeEntry(voice, vote, entry)),
    ...describeVote(voice, { ...vote, entries }, setting),
  ];
}
