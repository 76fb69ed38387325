// Merges upcoming deadlines into one list, soonest first, each with what happens when it passes.
import { nextDeadlineOf, upcomingExpiries, type Clock, type ProposalRow, type ClockKind } from '#governance';
import type { Instant } from '#kernel';
import type { TransferRow } from '#custody';

/** The expiry of an offer made to the viewer or to a party that they represent. */
type Lapse = Omit<Clock, 'what'> & { readonly what: 'offer-lapses' };
export type UpcomingDeadline = Clock | Lapse;

const PATHS: Readonly<Record<ClockKind | 'offer-lapses', string>> = {
  'vote-opens': '/proposals',
  'vote-closes': '/proposals',
  'canvass-ends': '/proposals',
  'unsealing-ends': '/proposals',
  'contest-ends': '/proposals',
  'veto-ends': '/proposals',
  'timelock-ends': '/proposals',
  'protocol-ends': '/protocols',
  'barrier-ends': '/barriers',
  'rally-ends': '/rallies',
  'offer-lapses': '/transfers',
};

export const deadlinePathOf = ({ what, about }: UpcomingDeadline): string =>
  what === 'rally-ends' ? PATHS[what] : `${PATHS[what]}/${about}`;

interface DeadlineSources {
  readonly underWay: readonly ProposalRow[];
  readonly endings: ReturnType<typeof upcomingExpiries>;
  readonly offers?: readonly TransferRow[];
  readonly materials: (code: string) => string;
}

export function listUpcomingDeadlines(
  { underWay, endings: ends, offers = [], materials }: DeadlineSources,
  now: Instant,
  most: number,
): readonly UpcomingDeadline[] {
  const lapses = offers.flatMap(({ key, material, expiresAt }): Lapse[] =>
    expiresAt === null || expiresAt <= now
      ? []
      : [{ what: 'offer-lapses', at: expiresAt, about: key, title: materials(material) }],
  );
  const all: readonly UpcomingDeadline[] = [
    ...underWay.flatMap((row) => nextDeadlineOf(row, now) ?? []),
    ...ends,
    ...lapses,
  ];
  return all.toSorted((a, b) => (a.at < b.at ? -1 : a.at > b.at ? 1 : 0)).slice(0, most);
}
