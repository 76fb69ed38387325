// Command handlers for quotas, stays, reports and yields.
import { CommandHandler } from '@nestjs/cqrs';
import { charter, CHARTER_STREAM, clauseKey, loadCharterAndMembership } from '#community';
import { DeciderHandler } from '#http';
import { SYSTEM_ACTOR } from '#kernel';
import { handles, runInSteps, type Load, type StreamsOf } from '#runtime';
import { checkTransferLimits, attemptLimitsInForce } from '../enforcement/check-transfer.ts';
import { isTakenFromCommunity, loadHolder } from '../lot-state/holder.ts';
import { accountStream, lotStream } from '../lot-state/lot.events.ts';
import { lotFold, type Lot } from '../lot-state/lot.ts';
import { holdsOrReceivedSince } from '../material-custody/lots.queries.ts';
import { materialCustodyView } from '../material-custody/material-custody.view.ts';
import { shareRecipientOf, yieldDecider, yieldStream } from './yield.ts';
import { NoteAttempt, ReserveTaking, SettleTaking } from './account.commands.ts';
import { accountDecider, loadAccountSummary } from './account.ts';
import { DueReport, FileReport, JudgeReport, OweReport } from './report.commands.ts';
import { findReportingClause, reportDecider, reportsStream } from './report.ts';
import { JudgeStay, NoteOverdue } from './stay.commands.ts';
import { stayDecider } from './stay.ts';
import { EnterYield } from './yield.commands.ts';
import { stepOf } from './step.ts';

/** Follows a merged lot to the heap that it finally ended up in. Undefined if the lot was never merged. */
function loadHeapOf(lot: Lot, load: Load): Lot | undefined {
  if (lot.status === 'absent' || lot.mergedInto === undefined) return undefined;
  const heap = load(lotFold, lotStream(lot.mergedInto));
  return loadHeapOf(heap, load) ?? heap;
}

/**
 * Loads the lot that an account command refers to. A handover recorded in one step has no offer in the log yet, so the
 * lot is returned as if that offer had been made.
 */
function loadLotForTaking(command: ReserveTaking | NoteOverdue, load: Load): Lot {
  if (!(command instanceof ReserveTaking) || !command.unoffered) return load(lotFold, lotStream(command.lot));
  const { source, ...terms } = command.unoffered;
  const lot = load(lotFold, lotStream(source));
  if (lot.status === 'absent') return lot;
  const ends = { transfer: command.transfer, from: lot.custodian, owner: lot.owner, ...terms };
  return { ...lot, lot: command.lot, offer: { ...ends, offeredBy: SYSTEM_ACTOR, confirmedBy: [] } };
}

const reportStreams: StreamsOf<typeof reportDecider> = {
  stream: ({ party }) => reportsStream(party),
  context: async ({ party, protocol, clause }, load, act, state) => {
    const standing = loadCharterAndMembership(load, act);
    const reportClause = findReportingClause(standing.charter, { party, protocol, clause });
    const owed = state[clauseKey(protocol, clause)];
    const heldOrReceivedMaterialAt = async (position: number): Promise<boolean> =>
      reportClause !== undefined &&
      owed !== undefined &&
      load.closedSet(materialCustodyView, position, (tables) =>
        runInSteps(holdsOrReceivedSince(tables, party, reportClause, owed.last)),
      );
    return {
      ...standing,
      holder: loadHolder(party, standing.charter, load),
      holds: owed?.fellDue !== undefined && (await heldOrReceivedMaterialAt(owed.fellDue)),
    };
  },
};

@CommandHandler(FileReport)
export class FileReportHandler extends DeciderHandler(reportDecider, FileReport, reportStreams) {}

export const serviceCommands = [
  handles(stayDecider, [JudgeStay], {
    stream: ({ lot }) => lotStream(lot),
    context: (_, load) => ({ charter: load(charter, CHARTER_STREAM) }),
  }),
  handles(accountDecider, [ReserveTaking, SettleTaking, NoteOverdue, NoteAttempt], {
    stream: (command) => accountStream(command.party),
    context: (command, load, { now }) => {
      if (command instanceof NoteAttempt)
        return { lot: lotFold.initial, closures: attemptLimitsInForce(load(charter, CHARTER_STREAM)) };
      const lot = loadLotForTaking(command, load);
      if (!('transfer' in command)) return { lot, heap: loadHeapOf(lot, load) };
      if (lot.status === 'absent' || lot.offer?.transfer !== command.transfer) return { lot };
      const charterState = load(charter, CHARTER_STREAM);
      const { material, madeOf, offer } = lot;
      const { quantity = lot.quantity, shortfall, countsAt, isReported }: ReserveTaking = command;
      const holder = loadHolder(offer.to, charterState, load);
      const allotTo = shareRecipientOf(lot, offer, charterState);
      const { takings, allotted, rationed } = loadAccountSummary(
        holder,
        { charter: charterState, material, now, transfer: command.transfer, allotTo },
        load,
      );
      const owner = loadHolder(lot.owner, charterState, load);
      const step = stepOf({ owner, custodian: loadHolder(lot.custodian, charterState, load) }, offer.to, offer.passes);
      const isRationed = rationed !== undefined && isTakenFromCommunity(owner, offer.passes);
      const check = {
        act: 'acceptance',
        material,
        madeOf,
        quantity,
        shortfall,
        holder,
        gets: offer.passes,
        step,
        takings,
        countsAt,
        allotted,
        rationed: isRationed ? rationed : undefined,
      } as const;
      return {
        lot,
        step,
        ...(allotTo === command.party && { owned: true as const }),
        isRationed: isRationed && command.party === holder.id,
        denied: isReported ? undefined : checkTransferLimits(charterState, now, check),
      };
    },
  }),
  handles(reportDecider, [OweReport, DueReport, JudgeReport], reportStreams),
  handles(yieldDecider, [EnterYield], { stream: (command) => yieldStream(command) }),
];
