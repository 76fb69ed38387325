// What is going on, in at most three statements, the most pressing first.
import { SELF, type CommunityTables } from '#community';
import type { Instant } from '#kernel';
import type { Sentence } from '#messages';
import { inOneUnit } from '../formats.ts';
import { linkTo } from '../kit/phrase.tsx';
import type { Visit } from '../visit.ts';

/** What an open vote would come to; `unknown` where nobody can tell before the close. */
const PROSPECTS = ['passed', 'NotApproved', 'Tied', 'NoQuorum', 'unknown'] as const;
export type Prospect = (typeof PROSPECTS)[number];

export interface OpenVote {
  readonly proposal: string;
  readonly title: string;
  readonly closesAt: Instant;
  readonly prospect: Prospect;
  /** Id of the emergency decision that it would ratify. */
  readonly ratifies?: string | undefined;
}

/** What was decided in an emergency, and ends unless an ordinary vote ratifies it. */
export interface Emergency {
  readonly decision: string;
  readonly title: string;
  readonly to: string;
  readonly until: Instant;
  /** Refused requests since it was decided; absent where they are not for the reader to know. */
  readonly refused?: number | undefined;
}

export interface Unwitnessed {
  readonly sabotage: string;
  readonly facility: string;
  readonly missing: number;
}

interface FoundingProgress {
  readonly accepted: number;
  readonly founders: number;
}

export interface Situation {
  /** While founders have still to accept the charter: how many have, of how many. */
  readonly forming?: FoundingProgress | undefined;
  readonly votes: readonly OpenVote[];
  /** The one that ends first before the others. */
  readonly emergencies: readonly Emergency[];
  readonly sabotage: readonly Unwitnessed[];
  /** Refused requests of the last seven days. */
  readonly refused?: number | undefined;
}

type Speaker = Pick<Visit, 'words' | 'say' | 'to'>;

const MOST = 3;
/** A longer title would bury what is said of it. */
const LONGEST_TITLE = 60;

/** Undefined once the charter is in force. */
export function foundingProgressOf({ community, seat, invitation }: CommunityTables): FoundingProgress | undefined {
  const self = community.get(SELF);
  if (self?.status !== 'forming') return undefined;
  // The founders are the first one, those who have accepted their invitations, and those who still can.
  const invited = invitation.find({ where: { purpose: 'founder' } }).rows.length;
  return { accepted: (self.founders as readonly string[]).length, founders: 1 + seat.count() + invited };
}

export const describeFounding = (speaker: Speaker, progress: FoundingProgress): Sentence =>
  speaker.words.today.situation.forming({ link: linkTo(speaker.to('/founding')), ...progress });

/** The first sentence is short enough for a headline. */
function ofVotes(speaker: Speaker, votes: readonly OpenVote[]): Sentence[] {
  const {
    words: {
      today: { situation },
    },
    say,
  } = speaker;
  const [first, ...others] = votes as readonly [OpenVote, ...OpenVote[]];
  if (others.length === 0) {
    const title = first.title.length > LONGEST_TITLE ? undefined : first.title;
    return [
      situation.oneVote({
        link: linkTo(speaker.to(`/proposals/${first.proposal}`)),
        title,
        prospect: first.prospect,
        closes: say.end.date(first.closesAt),
      }),
    ];
  }
  const prospects = PROSPECTS.flatMap((prospect) => {
    const count = votes.filter((vote) => vote.prospect === prospect).length;
    return count === 0 ? [] : situation.prospect({ count, prospect });
  });
  const all = { link: linkTo(speaker.to('/proposals')), count: votes.length };
  return prospects.length === 1
    ? [situation.votesAlike({ ...all, prospect: first.prospect })]
    : [situation.votesMixed(all), [situation.prospects({ prospects: say.list(prospects) })]];
}

function ofEmergency(
  {
    words: {
      today: { situation },
    },
    say,
  }: Speaker,
  { title, to, until }: Emergency,
  hasVote: boolean,
): Sentence {
  return situation[hasVote ? 'endsIfItFails' : 'endsUnlessRatified']({
    link: linkTo(to),
    title,
    ...inOneUnit(say.left(until)),
  });
}

function ofSabotage(speaker: Speaker, reports: readonly Unwitnessed[]): Sentence {
  const { situation } = speaker.words.today;
  const [first, ...others] = reports as readonly [Unwitnessed, ...Unwitnessed[]];
  if (others.length > 0) return situation.reports({ link: linkTo(speaker.to('/defence')), count: reports.length });
  return situation.witnesses({
    link: linkTo(speaker.to(`/sabotage/${first.sabotage}`)),
    missing: first.missing,
    facility: first.facility,
  });
}

function ofRefused(speaker: Speaker, refused: number, since: 'emergency' | 'week'): Sentence {
  return speaker.words.today.situation.refused({
    link: linkTo(speaker.to('/defence')),
    count: refused,
    times: speaker.say.number(refused),
    since,
  });
}

/** What presses: an emergency that nobody votes on, then the votes, and what hangs on them. */
function pressing(
  speaker: Speaker,
  { votes, emergencies, sabotage }: Situation,
): { readonly statements: Sentence[][]; readonly told?: Emergency } {
  const [emergency] = emergencies;
  const vote = emergency && votes.find(({ ratifies }) => ratifies === emergency.decision);
  const statements: Sentence[][] = [];
  if (emergency && !vote) statements.push([ofEmergency(speaker, emergency, false)]);
  // “If it fails” speaks of the vote that was named before.
  if (vote && votes.length > 1) statements.push([ofEmergency(speaker, emergency as Emergency, false)]);
  if (votes.length > 0) statements.push(ofVotes(speaker, votes));
  if (vote && votes.length === 1) statements.push([ofEmergency(speaker, emergency as Emergency, true)]);
  if (sabotage.length > 0) statements.push([ofSabotage(speaker, sabotage)]);
  return { statements, ...(emergency ? { told: emergency } : {}) };
}

export function situationInWords(speaker: Speaker, situation: Situation): readonly Sentence[] {
  const { situation: words } = speaker.words.today;
  const { forming, refused = 0 } = situation;
  if (forming) return [describeFounding(speaker, forming)];
  const { statements, told } = pressing(speaker, situation);
  if (statements.length === 0) statements.push([[words.nothing]]);
  // Since an emergency that was just spoken of, or else lately.
  const isLast = told !== undefined && situation.sabotage.length === 0;
  if (isLast && told.refused) statements.push([ofRefused(speaker, told.refused, 'emergency')]);
  else if (refused > 0) statements.push([ofRefused(speaker, refused, 'week')]);
  return statements.slice(0, MOST).flat();
}
