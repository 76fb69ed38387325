// What everybody may know: what is in force, what is up for a vote, and how the last votes went.
import {
  upcomingExpiries,
  proposalsUnderWay,
  type Certificate,
  type GovernanceTables,
  mandatesView,
  protocolStatusView,
} from '#governance';
import type { Instant } from '#kernel';
import type { RollTally } from '../kit/roll.tsx';
import type { Visit } from '../visit.ts';
import { listUpcomingDeadlines, type UpcomingDeadline } from '#personal/my-page';
import { decidedSince, type Decided } from './decided.ts';

interface InForce {
  readonly protocol: string;
  readonly title: string;
  readonly prose: string;
  readonly enactedAt: Instant;
}

export interface PublicShown {
  readonly votes: readonly { readonly proposal: string; readonly title: string; readonly closesAt: Instant }[];
  readonly inForce: readonly InForce[];
  readonly decided: readonly Decided[];
  readonly clocks: readonly UpcomingDeadline[];
}

const MOST = { votes: 5, inForce: 6, decided: 3, clocks: 5 } as const;

export const listInForce = ({ protocol }: GovernanceTables): readonly InForce[] =>
  protocol
    .list({ order: 'newest', limit: MOST.inForce })
    .rows.map(({ key, title, prose, enactedAt }) => ({ protocol: key, title, prose, enactedAt }));

export async function loadPublicDashboard(visit: Visit): Promise<PublicShown> {
  const [governance, mandates] = await Promise.all([visit.read(protocolStatusView), visit.read(mandatesView)]);
  const { viewer, now } = visit;
  const rows = proposalsUnderWay(governance, viewer);
  const open = rows.flatMap(({ key, title, closesAt, state }) =>
    closesAt !== null && ['voting', 'override-voting'].includes(state) ? [{ proposal: key, title, closesAt }] : [],
  );
  return {
    votes: open.toSorted((a, b) => (a.closesAt < b.closesAt ? -1 : 1)).slice(0, MOST.votes),
    inForce: listInForce(governance),
    decided: decidedSince(visit, governance, undefined, MOST.decided),
    // Open votes show their own deadlines.
    clocks: listUpcomingDeadlines(
      {
        underWay: rows.filter(({ key }) => !open.some(({ proposal }) => proposal === key)),
        endings: upcomingExpiries(governance, mandates, viewer, now),
        materials: (code) => code,
      },
      now,
      MOST.clocks,
    ),
  };
}

/** What a certificate counted of yes and no; undefined for a choice between options, and for ballots that could not be opened. */
export function certifiedBar({ vote }: Decided): RollTally | undefined {
  const certificate = vote?.certificate as Certificate | null | undefined;
  return certificate && 'yes' in certificate
    ? { roll: certificate.roll, yes: certificate.yes, no: certificate.no, abstain: certificate.abstain }
    : undefined;
}
