// Processes for time limits on holding a lot. One checks the lot at its deadline. The other keeps the overdue lots on
// the holder's account up to date.
import { commandToRun, process } from '#runtime';
import type { AccountEvent } from './account.events.ts';
import type { GrandfatheringEvent } from '../impact/grandfathering.ts';
import type { AnyLotEvent } from '../lot-state/lot.ts';
import type { JudgeStay, NoteOverdue } from './stay.commands.ts';

type EventWithDeadline = { readonly data: { readonly lot: string; readonly leaveBy?: string | undefined } };
const stayDeadlineTask = ({ data: { lot, leaveBy } }: EventWithDeadline) =>
  leaveBy === undefined ? undefined : { key: lot, due: leaveBy };

export const stayDeadlineProcess = process<AnyLotEvent | GrandfatheringEvent>()({
  name: 'judging-stays',
  version: 2,
  opens: {
    LotRegistered: stayDeadlineTask,
    OfferAccepted: stayDeadlineTask,
    TransferCancelled: stayDeadlineTask,
    StayJudged: stayDeadlineTask,
    QuantityBooked: stayDeadlineTask,
    LotSplit: ({ data: { part, leaveBy } }) => stayDeadlineTask({ data: { lot: part, leaveBy } }),
    LotMerged: ({ data: { into, leaveBy } }) => stayDeadlineTask({ data: { lot: into, leaveBy } }),
    // An overdue lot has no check scheduled, so schedule one now to work out the new holder's deadline.
    CustodyEntrusted: ({ data: { lot, overdue } }) => (overdue ? { key: lot } : undefined),
    CustodyReturned: ({ data: { lot, overdue } }) => (overdue ? { key: lot } : undefined),
    Grandfathered: ({ data: { stays = [] } }) => stays.map(({ lot, leaveBy }) => ({ key: lot, due: leaveBy })),
  },
  discharges: {
    OfferAccepted: ({ data }) => data.lot,
    TransferCancelled: ({ data }) => data.lot,
    StayJudged: ({ data }) => data.lot,
    LotMerged: ({ data }) => data.lot,
  },
  run: ({ key }) => commandToRun<JudgeStay>('JudgeStay', { lot: key }),
});

const overdueNoteTask = (party: string, lot: string) => ({ key: `${party} ${lot}`, data: { party, lot } });

export const overdueNotingProcess = process<AnyLotEvent | AccountEvent, NoteOverdue>()({
  name: 'noting-overdue',
  version: 3,
  opens: {
    StayJudged: ({ data: { custodian, lot, clauses, overdue } }) =>
      clauses.length > 0 || overdue ? overdueNoteTask(custodian, lot) : undefined,
    LotSplit: ({ data: { custodian, part, overdueBy } }) => (overdueBy ? overdueNoteTask(custodian, part) : undefined),
    LotMerged: ({ data: { custodian, lot, overdue } }) => (overdue ? overdueNoteTask(custodian, lot) : undefined),
    QuantityBooked: ({ data: { custodian, lot, overdue } }) => (overdue ? overdueNoteTask(custodian, lot) : undefined),
    OfferAccepted: ({ data: { from, lot, overdue } }) => (overdue ? overdueNoteTask(from, lot) : undefined),
    TransferCancelled: ({ data: { to, lot, overdue } }) => (overdue ? overdueNoteTask(to, lot) : undefined),
    CustodyEntrusted: ({ data: { person, lot, overdue } }) => (overdue ? overdueNoteTask(person, lot) : undefined),
    CustodyReturned: ({ data: { community, lot, overdue } }) => (overdue ? overdueNoteTask(community, lot) : undefined),
  },
  discharges: { OverdueNoted: ({ data: { party, lot } }) => `${party} ${lot}` },
  run: ({ data }) => commandToRun<NoteOverdue>('NoteOverdue', data),
});
