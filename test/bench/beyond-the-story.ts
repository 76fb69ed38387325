// The kinds of thing that the example's story lacks, has few of, or never ends.
import { neighbourStream, type NeighbourEvent } from '#chronicle/neighbours/neighbour.events.ts';
import { lotStream, type LotEvent } from '#custody';
import { claimsStream } from '#governance/paper-votes/claim.ts';
import { objectionsStream, type ObjectionEvent } from '#governance/paper-votes/objections.ts';
import type { ProvisionalEvent } from '#governance/paper-votes/provisional.ts';
import { pollStream, type PollEvent } from '#governance/polls/poll.events.ts';
import { minutesStream, type MinutesEvent } from '#governance/sessions/minutes/minutes.events.ts';
import { instantOf } from '#kernel';
import { catalogue } from '#registry.ts';
import { idOf } from './history.ts';
import type { Act } from './repeated.ts';

type Lacking = LotEvent | PollEvent | MinutesEvent | NeighbourEvent | ObjectionEvent | ProvisionalEvent;

export const LENT_LOT = idOf('lent lot', 0);

function lendAndReturn(owner: string, borrower: string): LotEvent[] {
  const of = { lot: LENT_LOT, material: 'timber', owner };
  const quantity = { amount: '40', unit: 'KGM' } as const;
  const source = { method: 'weighed', location: 'Yard', provenance: 'collected', model: 'segregated' } as const;
  const loan = { lender: owner, source: LENT_LOT };
  const handovers = [
    { ...of, transfer: idOf('loan', 0), from: owner, to: borrower, passes: 'custody', loan },
    { ...of, transfer: idOf('loan', 1), from: borrower, to: owner, passes: 'custody' },
  ] as const;
  return [
    { type: 'LotRegistered', data: { ...of, ...source, quantity, custodian: owner } },
    ...handovers.flatMap((data): LotEvent[] => [
      { type: 'CustodyOffered', data },
      { type: 'OfferAccepted', data },
    ]),
  ];
}

/** Acts that follow the story's last one. */
export function beyondTheStory(story: readonly Act[]): Act[] {
  const events = story.flatMap((act) => act.events);
  const first = (property: string) =>
    String(events.map(({ data }) => Reflect.get(Object(data), property)).find(Boolean));
  const community = first('community');
  const by = first('firstFounder');
  const session = first('session');
  const poll = idOf('poll', 0);
  const agreement = idOf('agreement', 0);
  const neighbour = idOf('neighbour', 0);
  const voted = String(
    Reflect.get(Object(events.findLast(({ type }) => type.includes('voting-opened'))?.data), 'proposal'),
  );
  const later = '2028-02-01T00:00:00.000Z';
  const time = story.at(-1)?.time ?? 0;
  const act = (stream: string, ...typed: readonly Lacking[]): Act => ({
    stream,
    time,
    commandId: idOf(stream, 0),
    metadata: { actor: by },
    events: typed.map((event) => catalogue.encode(event)),
  });
  // The story's three blocked offers are too few to show in a cost.
  const blocked = story.filter((one) => one.events.some(({ type }) => type.includes('offer-denied'))).slice(0, 1);
  const blockAgain = (one: Act, n: number): Act => ({
    ...(JSON.parse(JSON.stringify(one).replaceAll(one.commandId, idOf('blocked offer', n))) as Act),
    time,
  });
  return [
    ...blocked.flatMap((one) => Array.from({ length: 12 }, (_, n) => blockAgain(one, n))),
    act(lotStream(LENT_LOT), ...lendAndReturn(community, by)),
    act(
      pollStream(poll),
      {
        type: 'PollOpened',
        data: { poll, by, question: 'When?', kind: 'dates', answers: [instantOf(time)], closesAt: instantOf(time) },
      },
      { type: 'PollEnded', data: { poll } },
    ),
    act(
      minutesStream(session),
      { type: 'AgreementRecorded', data: { session, agreement, by, text: 'Oil the scale.', who: by } },
      { type: 'AgreementTicked', data: { session, agreement, by, done: true } },
    ),
    act(objectionsStream(voted), {
      type: 'RollLaidOpen',
      data: { proposal: voted, by, until: later, decideBy: later, holds: later },
    }),
    act(claimsStream(voted), {
      type: 'ProvisionalBallotCast',
      data: { proposal: voted, round: 1, voter: by, choice: 'yes', grounds: first('firstFounderName') },
    }),
    act(neighbourStream(neighbour), {
      type: 'NeighbourAdded',
      data: { neighbour, name: 'Upriver', address: 'https://upriver.example', publicKey: 'upriver' },
    }),
  ];
}
