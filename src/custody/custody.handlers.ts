// Command handlers for lots, offers, requests and the limits on them.
import { CommandHandler } from '@nestjs/cqrs';
import {
  charter,
  CHARTER_STREAM,
  clauseKey,
  communityView,
  inForceAs,
  isInForce,
  materialStream,
  memberStream,
  membership,
} from '#community';
import { DeciderHandler } from '#http';
import { handles, inTurns, type CommandBinding, type Load } from '#runtime';
import { SYSTEM_ACTOR, type Act } from '#kernel';
import { NoteAttempt, ReserveTaking, SettleTaking } from './limits/account.commands.ts';
import { accountStream } from './limits/account.events.ts';
import { account, loadReckoning } from './limits/account.ts';
import { closuresIn, deniedByLimits } from './enforcement/denial.ts';
import { LapseForbiddenOffer, LapseForbiddenRequest, ReviewEnactment } from './enforcement/grandfathering.commands.ts';
import { findingsIn, reviewing, reviewStream, type Findings } from './enforcement/grandfathering.ts';
import { loadEntry } from './sales/entry.ts';
import { loadHolder } from './lots/holder.ts';
import { intake, loadIntake } from './lots/intake.ts';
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
import { hadSince } from './lots/lots.queries.ts';
import { materialCustody } from './lots/material-custody.view.ts';
import { RegisterMaterial } from './lots/material.commands.ts';
import { cataloguing } from './lots/material.ts';
import { DueReport, FileReport, JudgeReport, OweReport } from './limits/report.commands.ts';
import { reportingClause, reports, reportsStream } from './limits/report.ts';
import { DeclineRequest, RequestMaterial, WithdrawRequest } from './lots/request.commands.ts';
import { requestStream } from './lots/request.events.ts';
import { loadRequest } from './lots/request.context.ts';
import { request } from './lots/request.ts';
import { JudgeStay, NoteOverdue } from './limits/stay.commands.ts';
import { staying } from './limits/stay.ts';
import { EnterYield } from './limits/yield.commands.ts';
import { yields, yieldStream } from './limits/yield.ts';
import { givenTo, loadAcceptance, loadOffer, loadStanding } from './lots/transfer.context.ts';
import { confirming } from './lots/confirming.ts';
import { answering, lapsing, offering } from './lots/transfer.ts';
import { GiveUpOwnership, KeepTrust, ListHoldings } from './trust/trust.commands.ts';
import { holdingsOf, holdingsStream, listing, trust } from './trust/trust.ts';

/**
 * Finds the holdings, offers and requests that broke a protocol when it took effect. Finds nothing if that version has
 * since been replaced.
 */
async function findingsOf(
  { protocol, charterRevision, enactedAt, after }: ReviewEnactment,
  load: Load,
  { now }: Act,
): Promise<Findings> {
  const state = load(charter, CHARTER_STREAM);
  if (!isInForce(state) || inForceAs(state, protocol)?.charterRevision !== charterRevision)
    return { holdings: [], offers: [], requests: [] };
  const parties = await load.closedSet(
    communityView,
    enactedAt,
    ({ party }) => new Map([...party.scan()].map((row) => [row.key, row])),
  );
  const isExternal = (id: string): boolean => (parties.get(id)?.kind ?? 'facility') !== 'facility';
  const affiliatesOf = (id: string) => (parties.get(id)?.affiliates ?? []) as readonly string[];
  return load.closedSet(materialCustody, enactedAt, (tables) =>
    inTurns(findingsIn({ tables, isExternal, affiliatesOf }, state, protocol, now, after)),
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
function loadTaken(command: ReserveTaking | NoteOverdue, load: Load): Lot {
  if (!(command instanceof ReserveTaking) || !command.unoffered) return load(lotFold, lotStream(command.lot));
  const { source, ...terms } = command.unoffered;
  const lot = load(lotFold, lotStream(source));
  if (lot.status === 'absent') return lot;
  const ends = { transfer: command.transfer, from: lot.custodian, owner: lot.owner, ...terms };
  return { ...lot, lot: command.lot, offer: { ...ends, offeredBy: SYSTEM_ACTOR, confirmedBy: [] } };
}

/** Asks for material. An outsider's request that a protocol forbids is refused and recorded as a siphon attempt. */
@CommandHandler(RequestMaterial)
export class RequestMaterialHandler extends DeciderHandler(request, RequestMaterial, {
  stream: (_, act) => requestStream(act.newId()),
  context: loadRequest,
}) {}

/**
 * Completes a handover. An outsider's acceptance that a protocol forbids is refused and recorded as a siphon attempt.
 */
@CommandHandler(AcceptOffer)
export class AcceptOfferHandler extends DeciderHandler(answering, AcceptOffer, {
  stream: ({ lot }) => lotStream(lot),
  context: (command, load, act, lot) => loadAcceptance(lot, command, load, act),
}) {}

export const custodyBindings: readonly CommandBinding[] = [
  handles(cataloguing, [RegisterMaterial], {
    stream: (command) => materialStream(command.material),
    context: (_, load, { actor }) => ({ membership: load(membership, memberStream(actor)) }),
  }),
  handles(intake, [RegisterLot], { stream: (_, act) => lotStream(act.newId()), context: loadIntake }),
  handles(offering, [OfferCustody], {
    stream: ({ lot }) => lotStream(lot),
    context: (command, load, act, lot: Lot) => loadOffer(lot, command, load, act),
  }),
  handles(answering, [DeclineOffer, WithdrawOffer], {
    stream: ({ lot }) => lotStream(lot),
    context: (command, load, act, lot: Lot) => loadAcceptance(lot, command, load, act),
  }),
  handles(confirming, [ConfirmTransfer], {
    stream: ({ lot }) => lotStream(lot),
    context: (command, load, act, lot: Lot) => loadEntry(lot, command, load, act),
  }),
  handles(lapsing, [LapseOffer, LapseForbiddenOffer], { stream: ({ lot }) => lotStream(lot) }),
  handles(request, [DeclineRequest, WithdrawRequest, LapseForbiddenRequest], {
    stream: (command, act) => requestStream('request' in command ? command.request : act.newId()),
    context: loadRequest,
  }),
  handles(staying, [JudgeStay], {
    stream: ({ lot }) => lotStream(lot),
    context: (_, load) => ({ charter: load(charter, CHARTER_STREAM) }),
  }),
  handles(account, [ReserveTaking, SettleTaking, NoteOverdue, NoteAttempt], {
    stream: (command) => accountStream(command.party),
    context: (command, load, { now }) => {
      if (command instanceof NoteAttempt)
        return { lot: lotFold.initial, closures: closuresIn(load(charter, CHARTER_STREAM)) };
      const lot = loadTaken(command, load);
      if (!('transfer' in command)) return { lot, heap: loadHeapOf(lot, load) };
      if (lot.status === 'absent' || lot.offer?.transfer !== command.transfer) return { lot };
      const self = load(charter, CHARTER_STREAM);
      const { material, madeOf, offer } = lot;
      const { quantity = lot.quantity }: ReserveTaking = command;
      const holder = loadHolder(offer.to, self, load);
      const allotTo = givenTo(lot, offer, self);
      const { takings, allotted } = loadReckoning(
        holder,
        { charter: self, material, now, transfer: command.transfer, allotTo },
        load,
      );
      const asked = {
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
      return { lot, ...owned, denied: deniedByLimits(self, now, asked) };
    },
  }),
  handles(listing, [ListHoldings], {
    stream: ({ person }) => holdingsStream(person),
    context: async ({ person, changedAt, after }, load) => ({
      holdings: await load.closedSet(materialCustody, changedAt, (tables) => holdingsOf(tables, person, after)),
    }),
  }),
  handles(trust, [KeepTrust, GiveUpOwnership], {
    stream: ({ lot }) => lotStream(lot),
    context: (command, load, { actor }) => ({
      charter: load(charter, CHARTER_STREAM),
      standing: load(membership, memberStream(command instanceof KeepTrust ? command.person : actor)),
    }),
  }),
  handles(reports, [FileReport, OweReport, DueReport, JudgeReport], {
    stream: ({ party }) => reportsStream(party),
    context: async ({ party, protocol, clause }, load, act, state) => {
      const on = loadStanding(load, act);
      const asked = reportingClause(on.charter, { party, protocol, clause });
      const owed = state[clauseKey(protocol, clause)];
      const holds = async (position: number): Promise<boolean> =>
        asked !== undefined &&
        owed !== undefined &&
        load.closedSet(materialCustody, position, (tables) => inTurns(hadSince(tables, party, asked, owed.last)));
      return {
        ...on,
        holder: loadHolder(party, on.charter, load),
        holds: owed?.fellDue !== undefined && (await holds(owed.fellDue)),
      };
    },
  }),
  handles(yields, [EnterYield], { stream: (command) => yieldStream(command) }),
  handles(reviewing, [ReviewEnactment], {
    stream: ({ protocol, charterRevision }) => reviewStream(protocol, charterRevision),
    context: async (command, load, act) => ({ findings: await findingsOf(command, load, act) }),
  }),
];
