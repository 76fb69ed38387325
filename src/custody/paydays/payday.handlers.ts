import { CommandHandler } from '@nestjs/cqrs';
import { membership, memberStream } from '#community';
import { DeciderHandler } from '#http';
import { countingDayOf, msOf, type Act, boundsOfDay, instantOf } from '#kernel';
import { handles, type Load } from '#runtime';
import { readTimeZone } from '../ledger/calendar.rows.ts';
import { ledgerView } from '../ledger/ledger.view.ts';
import { workOutAgain, workOutPayday } from './next-payday.ts';
import { IssueStatements, OpenPaydays, RecordPayday, StrikeOutPayday } from './payday.commands.ts';
import { PAYDAYS, paydayStream } from './payday.events.ts';
import {
  checkRecording,
  openingDecider,
  paydaysFold,
  recordingDecider,
  statementsDecider,
  strikingOutDecider,
} from './payday.ts';
import { readerOf } from './view-reader.ts';
import { salesView } from '../trade/sales.view.ts';

const loadKeeperContext = (_: object, load: Load, { actor }: Act) => ({
  membership: load(membership, memberStream(actor)),
  paydays: load(paydaysFold, PAYDAYS),
});

const newStream = (_: object, act: Act): string => paydayStream(act.newId());

@CommandHandler(RecordPayday)
export class RecordPaydayHandler extends DeciderHandler(recordingDecider, RecordPayday, {
  stream: newStream,
  async context(command, load, act) {
    const head = load.positionAt(act.now);
    const refusal = checkRecording(command.until, head, loadKeeperContext(command, load, act));
    if (refusal) throw refusal;
    return { next: await workOutPayday(readerOf(load), command.until, act.now, command, head) };
  },
}) {}

@CommandHandler(OpenPaydays)
export class OpenPaydaysHandler extends DeciderHandler(openingDecider, OpenPaydays, {
  stream: newStream,
  async context(command, load, act) {
    const head = load.positionAt(act.now);
    const timeZone = await load.closedSet(ledgerView, head, readTimeZone);
    const today = countingDayOf(msOf(act.now), timeZone);
    const isPast = command.paidUntil < today;
    const then = isPast ? load.positionAt(instantOf(boundsOfDay(command.paidUntil, timeZone).end - 1)) : head;
    // Sales were paid as they stood on that day. A community that had none then has typed them in afterwards.
    const hadSales = await load.closedSet(salesView, then, ({ month }) => month.list({ limit: 1 }).rows.length > 0);
    const until = command.method === 'sold' && hadSales ? then : head;
    return { ...loadKeeperContext(command, load, act), until, today };
  },
}) {}

@CommandHandler(StrikeOutPayday)
export class StrikeOutPaydayHandler extends DeciderHandler(strikingOutDecider, StrikeOutPayday, {
  stream: ({ payday }) => paydayStream(payday),
  context: loadKeeperContext,
}) {}

export const serviceCommands = [
  handles(statementsDecider, [IssueStatements], {
    stream: ({ payday }) => paydayStream(payday),
    context: async (_, load, { now }, payday) =>
      payday ? workOutAgain(readerOf(load), now, payday.terms) : { statements: [] },
  }),
];
