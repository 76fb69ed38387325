// Command handlers for lots, offers, requests and the limits on them.
import { CommandHandler } from '@nestjs/cqrs';
import {
  charter,
  CHARTER_STREAM,
  clauseKey,
  communityView,
  findProtocolInForce,
  isInForce,
  materialStream,
  memberStream,
  membership,
} from '#community';
import { DeciderHandler } from '#http';
import { handles, runInSteps, type CommandBinding, type Load } from '#runtime';
import { SYSTEM_ACTOR, type Act } from '#kernel';
import { NoteAttempt, ReserveTaking, SettleTaking } from './limits/account.commands.ts';
import { accountStream } from './limits/account.events.ts';
import { accountDecider, loadAccountSummary } from './limits/account.ts';
import { closuresIn, checkTransferLimits } from './enforcement/check-transfer.ts';
import { LapseForbiddenOffer, LapseForbiddenRequest, ReviewEnactment } from './enforcement/grandfathering.commands.ts';
import { reviewStock, enactmentReviewDecider, reviewStream, type Findings } from './enforcement/grandfathering.ts';
import { loadRecordedHandoverContext } from './sales/recorded-handover.ts';
import { loadHolder } from './lots/holder.ts';
import { lotRegistrationDecider, loadIntake } from './lots/intake.ts';
import {
  AcceptOffer,
  ConfirmTransfer,
  DeclineOffer,
  LapseOffer,
  OfferCustody,
  RegisterLot,
  WithdrawOffer,
} from './lots/lot.commands.ts';
import { lotStream } from './lots/lot.events.ts';
import { lotFold, type Lot } from './lots/lot.ts';
import { holdsOrReceivedSince } from './lots/lots.queries.ts';
import { materialCustodyView } from './lots/material-custody.view.ts';
import { RegisterMaterial } from './lots/material.commands.ts';
import { catalogueDecider } from './lots/material.ts';
import { DueReport, FileReport, JudgeReport, OweReport } from './limits/report.commands.ts';
import { findReportingClause, reportDecider, reportsStream } from './limits/report.ts';
import { DeclineRequest, RequestMaterial, WithdrawRequest } from './lots/request.commands.ts';
import { requestStream } from './lots/request.events.ts';
import { loadRequestContext } from './lots/request.context.ts';
import { requestDecider } from './lots/request.ts';
import { JudgeStay, NoteOverdue } from './limits/stay.commands.ts';
import { stayDecider } from './limits/stay.ts';
import { EnterYield } from './limits/yield.commands.ts';
import { yieldDecider, yieldStream } from './limits/yield.ts';
import {
  shareRecipientOf,
  loadAnswerContext,
  loadOfferContext,
  loadCharterAndMembership,
} from './lots/transfer.context.ts';
import { transferConfirmationDecider } from './lots/confirming.ts';
import { offerAnswerDecider, offerLapseDecider, offerDecider } from './lots/transfer.ts';
import { GiveUpOwnership, KeepTrust, ListHoldings } from './trust/trust.commands.ts';
import { listAffectedLots, holdingsStream, holdingsListingDecider, trustDecider } from './trust/trust.ts';

/**
 * Finds the holdings, offers and requests that broke a protocol when it took effect. Finds nothing if that version has
 * since been replaced.
 */
async function loadEnactmentFindings(
  { protocol, charterRevision, enactedAt, after }: ReviewEnactment,
  load: Load,
  { now }: Act,
): Promise<Findings> {
  const state = load(charter, CHARTER_STREAM);
  if (!isInForce(state) || findProtocolInForce(state, protocol)?.charterRevision !== charterRevision)
    return { holdings: [], offers: [], requests: [] };
  const parties = await load.closedSet(
    communityView,
    enactedAt,
    ({ party }) => new Map([...party.scan()].map((row) => [row.key, row])),
  );
  const isExternal = (id: string): boolean => (parties.get(id)?.kind ?? 'facility') !== 'facility';
  const affiliatesOf = (id: string) => (parties.get(id)?.affiliates ?? []) as readonly string[];
  return load.closedSet(materialCustodyView, enactedAt, (tables) =>
    runInSteps(reviewStock({ tables, isExternal, affiliatesOf }, state, protocol, now, after)),
  );
}

/** Follows a merged lot to the heap that it finally ended up in. Undefined if the lot was never merged. */
function loadHeapOf(lot: Lot, load: Load): Lot | undefined {
  if (lot.status === 'absent' || lot.mergedInto === undefined) return undefined;
  const heap = load(lotFold, lotStream(lot.mergedInto));
  return loadHeapOf(heap, load) ?? heap;
}

/**
 * Loads the lot that an account command refers to. For a one-step handover, returns the lot as it will be once offered.
 */
function loadLotForTaking(command: ReserveTaking | NoteOverdue, load: Load): Lot {
  if (!(command instanceof ReserveTaking) || !command.unoffered) return load(lotFold, lotStream(command.lot));
  const { source, ...terms } = command.unoffered;
  const lot = load(lotFold, lotStream(source));
  if (lot.status === 'absent') return lot;
  const ends = { transfer: command.transfer, from: lot.custodian, owner: lot.owner, ...terms };
  return { ...lot, lot: command.lot, offer: { ...ends, offeredBy: SYSTEM_ACTOR, confirmedBy: [] } };
}

/** Asks for material. An outsider's request that a protocol forbids is refused and recorded as a siphon attempt. */
@CommandHandler(RequestMaterial)
export class RequestMaterialHandler extends DeciderHandler(requestDecider, RequestMaterial, {
  stream: (_, act) => requestStream(act.newId()),
  context: loadRequestContext,
}) {}

/**
 * Completes a handover. An outsider's acceptance that a protocol forbids is refused and recorded as a siphon attempt.
 */
@CommandHandler(AcceptOffer)
export class AcceptOfferHandler extends DeciderHandler(offerAnswerDecider, AcceptOffer, {
  stream: ({ lot }) => lotStream(lot),
  context: (command, load, act, lot) => loadAnswerContext(lot, command, load, act),
}) {}

export const custodyBindings: readonly CommandBinding[] = [
  handles(catalogueDecider, [RegisterMaterial], {
    stream: (command) => materialStream(command.material),
    context: (_, load, { actor }) => ({ membership: load(membership, memberStream(actor)) }),
  }),
  handles(lotRegistrationDecider, [RegisterLot], { stream: (_, act) => lotStream(act.newId()), context: loadIntake }),
  handles(offerDecider, [OfferCustody], {
    stream: ({ lot }) => lotStream(lot),
    context: (command, load, act, lot: Lot) => loadOfferContext(lot, command, load, act),
  }),
  handles(offerAnswerDecider, [DeclineOffer, WithdrawOffer], {
    stream: ({ lot }) => lotStream(lot),
    context: (command, load, act, lot: Lot) => loadAnswerContext(lot, command, load, act),
  }),
  handles(transferConfirmationDecider, [ConfirmTransfer], {
    stream: ({ lot }) => lotStream(lot),
    context: (command, load, act, lot: Lot) => loadRecordedHandoverContext(lot, command, load, act),
  }),
  handles(offerLapseDecider, [LapseOffer, LapseForbiddenOffer], { stream: ({ lot }) => lotStream(lot) }),
  handles(requestDecider, [DeclineRequest, WithdrawRequest, LapseForbiddenRequest], {
    stream: (command, act) => requestStream('request' in command ? command.request : act.newId()),
    context: loadRequestContext,
  }),
  handles(stayDecider, [JudgeStay], {
    stream: ({ lot }) => lotStream(lot),
    context: (_, load) => ({ charter: load(charter, CHARTER_STREAM) }),
  }),
  handles(accountDecider, [ReserveTaking, SettleTaking, NoteOverdue, NoteAttempt], {
    stream: (command) => accountStream(command.party),
    context: (command, load, { now }) => {
      if (command instanceof NoteAttempt)
        return { lot: lotFold.initial, closures: closuresIn(load(charter, CHARTER_STREAM)) };
      const lot = loadLotForTaking(command, load);
      if (!('transfer' in command)) return { lot, heap: loadHeapOf(lot, load) };
      if (lot.status === 'absent' || lot.offer?.transfer !== command.transfer) return { lot };
      const charterState = load(charter, CHARTER_STREAM);
      const { material, madeOf, offer } = lot;
      const { quantity = lot.quantity }: ReserveTaking = command;
      const holder = loadHolder(offer.to, charterState, load);
      const allotTo = shareRecipientOf(lot, offer, charterState);
      const { takings, allotted } = loadAccountSummary(
        holder,
        { charter: charterState, material, now, transfer: command.transfer, allotTo },
        load,
      );
      const check = {
        act: 'acceptance',
        material,
        madeOf,
        quantity,
        holder,
        gets: offer.passes,
        takings,
        allotted,
      } as const;
      const owned = allotTo === command.party ? { owned: true as const } : {};
      return { lot, ...owned, denied: checkTransferLimits(charterState, now, check) };
    },
  }),
  handles(holdingsListingDecider, [ListHoldings], {
    stream: ({ person }) => holdingsStream(person),
    context: async ({ person, changedAt, after }, load) => ({
      holdings: await load.closedSet(materialCustodyView, changedAt, (tables) =>
        listAffectedLots(tables, person, after),
      ),
    }),
  }),
  handles(trustDecider, [KeepTrust, GiveUpOwnership], {
    stream: ({ lot }) => lotStream(lot),
    context: (command, load, { actor }) => ({
      charter: load(charter, CHARTER_STREAM),
      standing: load(membership, memberStream(command instanceof KeepTrust ? command.person : actor)),
    }),
  }),
  handles(reportDecider, [FileReport, OweReport, DueReport, JudgeReport], {
    stream: ({ party }) => reportsStream(party),
    context: async ({ party, protocol, clause }, load, act, state) => {
      const standing = loadCharterAndMembership(load, act);
      const reportClause = findReportingClause(standing.charter, { party, protocol, clause });
      const owed = state[clauseKey(protocol, clause)];
      const holds = async (position: number): Promise<boolean> =>
        reportClause !== undefined &&
        owed !== undefined &&
        load.closedSet(materialCustodyView, position, (tables) =>
          runInSteps(holdsOrReceivedSince(tables, party, reportClause, owed.last)),
        );
      return {
        ...standing,
        holder: loadHolder(party, standing.charter, load),
        holds: owed?.fellDue !== undefined && (await holds(owed.fellDue)),
      };
    },
  }),
  handles(yieldDecider, [EnterYield], { stream: (command) => yieldStream(command) }),
  handles(enactmentReviewDecider, [ReviewEnactment], {
    stream: ({ protocol, charterRevision }) => reviewStream(protocol, charterRevision),
    context: async (command, load, act) => ({ findings: await loadEnactmentFindings(command, load, act) }),
  }),
];
