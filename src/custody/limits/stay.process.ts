// Processes for time limits on holding a lot. One checks the lot at its deadline. The other keeps the overdue lots on
// the holder's account up to date.
import { owes, process } from '#runtime';
import type { AccountEvent } from './account.events.ts';
import type { GrandfatheringEvent } from '../enforcement/grandfathering.ts';
import type { AnyLotEvent } from '../lots/lot.ts';
import type { JudgeStay, NoteOverdue } from './stay.commands.ts';

type Stays = { readonly data: { readonly lot: string; readonly leaveBy?: string | undefined } };
const until = ({ data: { lot, leaveBy } }: Stays) => (leaveBy === undefined ? undefined : { key: lot, due: leaveBy });

export const judgingStays = process<AnyLotEvent | GrandfatheringEvent>()({
  name: 'judging-stays',
  version: 2,
  opens: {
    LotRegistered: until,
    OfferAccepted: until,
    StayJudged: until,
    QuantityBooked: until,
    LotSplit: ({ data: { part, leaveBy } }) => until({ data: { lot: part, leaveBy } }),
    LotMerged: ({ data: { into, leaveBy } }) => until({ data: { lot: into, leaveBy } }),
    // An overdue lot has no check scheduled, so schedule one now to work out the new holder's deadline.
    CustodyEntrusted: ({ data: { lot, overdue } }) => (overdue ? { key: lot } : undefined),
    CustodyReturned: ({ data: { lot, overdue } }) => (overdue ? { key: lot } : undefined),
    Grandfathered: ({ data: { stays = [] } }) => stays.map(({ lot, leaveBy }) => ({ key: lot, due: leaveBy })),
  },
  discharges: {
    OfferAccepted: ({ data }) => data.lot,
    StayJudged: ({ data }) => data.lot,
    LotMerged: ({ data }) => data.lot,
  },
  run: ({ key }) => owes<JudgeStay>('JudgeStay', { lot: key }),
});

const note = (party: string, lot: string) => ({ key: `${party} ${lot}`, data: { party, lot } });

export const notingOverdue = process<AnyLotEvent | AccountEvent>()({
  name: 'noting-overdue',
  version: 3,
  opens: {
    StayJudged: ({ data: { custodian, lot, clauses, overdue } }) =>
      clauses.length > 0 || overdue ? note(custodian, lot) : undefined,
    LotSplit: ({ data: { custodian, part, overdueBy } }) => (overdueBy ? note(custodian, part) : undefined),
    LotMerged: ({ data: { custodian, lot, overdue } }) => (overdue ? note(custodian, lot) : undefined),
    QuantityBooked: ({ data: { custodian, lot, overdue } }) => (overdue ? note(custodian, lot) : undefined),
    OfferAccepted: ({ data: { from, lot, overdue } }) => (overdue ? note(from, lot) : undefined),
    CustodyEntrusted: ({ data: { person, lot, overdue } }) => (overdue ? note(person, lot) : undefined),
    CustodyReturned: ({ data: { community, lot, overdue } }) => (overdue ? note(community, lot) : undefined),
  },
  discharges: { OverdueNoted: ({ data: { party, lot } }) => `${party} ${lot}` },
  run: ({ data }) => owes<NoteOverdue>('NoteOverdue', data as NoteOverdue),
});
