// Puts into words what has happened since a meeting: to its agreements, to its votes, and to the names in its minutes.
import type { Minutes } from '../minutes/document.ts';
import { datedFact, fact, type Passage, type Voice } from './line.ts';
import { describeEntry, withNames } from './results.ts';

const describeAgreements = ({ words, day }: Voice, { text, agreementOutcomes }: Minutes): Passage[] =>
  text.agreements.map(({ agreement, terms }) => ({
    title: terms.text,
    lines: agreementOutcomes
      .filter((one) => one.agreement === agreement)
      .map(({ replacement, time, position }) => {
        const sequel = words.sequels[replacement ? 'replaced' : 'done'];
        return fact(sequel({ day: day(time), text: replacement?.text ?? '' }), position);
      }),
  }));

/** Only members learn of a dispute before it has ended. */
function describeVotes(voice: Voice, { votes, disputes }: Minutes): Passage[] {
  const steps = disputes.filter(({ step }) => voice.isMember || step !== 'opened');
  return votes.map((vote) => {
    const [from, to = Infinity] = vote.span;
    const own = steps.filter(
      ({ proposal, position }) => proposal === vote.proposal && position > from && position < to,
    );
    const lines = [
      ...vote.later.map((entry) => describeEntry(voice, vote, entry)),
      ...own.map((one) => datedFact(voice, one, voice.words.disputes[one.step])),
    ];
    return {
      title: withNames(voice, vote.wording).title,
      lines: lines.toSorted((a, b) => (a.position ?? 0) - (b.position ?? 0)),
    };
  });
}

function describeNames(voice: Voice, { nameChanges }: Minutes): Passage {
  const { names } = voice.words;
  const lines = nameChanges.map((one) =>
    datedFact(voice, one, one.isErased ? names.erased : names.changed({ name: voice.name(one.person) })),
  );
  return { title: names.title, lines: voice.isMember ? lines : [] };
}

export const describeSequels = (voice: Voice, minutes: Minutes): Passage[] => [
  ...describeAgreements(voice, minutes),
  ...describeVotes(voice, minutes),
  describeNames(voice, minutes),
];
