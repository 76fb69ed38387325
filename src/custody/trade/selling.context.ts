// Loads a sale's lines, so that each is checked against quotas, rations and shares as if those before it were taken.
import { defined, inBaseUnit, massOf, type Act, type Event, type Fold, type Quantity } from '#kernel';
import type { Load } from '#runtime';
import { holdsRole, membership, memberStream } from '#community';
import { accountFold, type AccountTaking } from '../limits/account.events.ts';
import { accountStream, lotStream } from '../lot-state/lot.events.ts';
import { lotFold, type HeldLot } from '../lot-state/lot.ts';
import { custodyRejections } from '../lot-state/rejections.ts';
import { buildRecipientCheck, drawsOnAllowance } from '../lots/receiving.ts';
import { loadOfferContext, type TransferContext } from '../lots/transfer.context.ts';
import { loadRecordedHandoverContext } from '../recorded-handovers/recorded-handover.ts';
import type { QuotaFacts } from '../enforcement/attempt.events.ts';
import { tradeRejections } from './rejections.ts';
import { MAX_LIMITED_LINES, type OnLine, type Sale } from './sale.events.ts';
import type { AcceptSale, Sell, WeighedLine } from './trade.commands.ts';

const passes = 'ownership-and-custody' as const;

export function assertDifferentLots(lines: readonly { readonly lot: string }[]): void {
  const twice = lines.find(({ lot }, index) => lines.findIndex((other) => other.lot === lot) < index);
  if (twice) throw tradeRejections.LotOnTwoLines({ lot: twice.lot });
}

/** What the lines so far would take, though it may not be reserved yet. */
class PlannedTakings {
  private readonly byStream = new Map<string, AccountTaking[]>();

  /** A loader whose accounts include these takings. */
  addTo(load: Load): Load {
    const loadWithPlanned = (fold: Fold<Event, unknown>, stream: string): unknown => {
      const planned = this.byStream.get(stream);
      if (!planned || fold.name !== accountFold.name) return load(fold, stream);
      const account = load(accountFold, stream);
      const others = account.takings.filter(({ transfer }) => !planned.some((one) => one.transfer === transfer));
      return { ...account, takings: [...others, ...planned] };
    };
    return Object.assign(loadWithPlanned, load);
  }

  /** A refusal records these, so that it can be checked again. */
  factsFor(buyer: string): QuotaFacts {
    const planned = this.byStream.get(accountStream(buyer));
    return planned ? { earlierLines: planned.map(({ material, quantity }) => ({ material, quantity })) } : {};
  }

  /** Returns whether the line needs a reservation. */
  plan(whole: HeldLot, part: Quantity | undefined, transfer: string, context: TransferContext): boolean {
    const { lot, material } = whole;
    const amount = part ?? whole.quantity;
    const check = { ...buildRecipientCheck({ ...whole, quantity: amount }, passes, context), act: 'offer' } as const;
    const buyer = context.recipient.id;
    const share = check.allotted?.to;
    const isJudged = drawsOnAllowance(check, { ...context, skipsEndedQuota: false });
    const accounts = new Set([isJudged ? buyer : [], share ?? []].flat());
    for (const account of accounts) {
      const quantity = check.rationed && account !== share ? inBaseUnit(amount) : massOf(amount);
      if (!quantity) continue;
      const taking: AccountTaking = {
        lot,
        transfer,
        material,
        quantity,
        countsAt: check.countsAt,
        step: check.step,
        ...(account === share && { owned: true }),
      };
      this.byStream.set(accountStream(account), [...(this.byStream.get(accountStream(account)) ?? []), taking]);
    }
    return share !== undefined || (isJudged && drawsOnAllowance(check, context));
  }
}

function requireLot(id: string, load: Load): HeldLot {
  const lot = load(lotFold, lotStream(id));
  if (lot.status === 'absent') throw custodyRejections.NoSuchLot({ lot: id });
  return lot;
}

export const isOnOffer = ({ lot, transfer }: OnLine, load: Load): boolean =>
  requireLot(lot, load).offer?.transfer === transfer;

/** A sale's own commands see to it that its lines leave together. */
function requireLineOfSale(id: string, load: Load): HeldLot {
  const lot = requireLot(id, load);
  if (!lot.offer) return lot;
  const { saleNeeds: _, ...offer } = lot.offer;
  return { ...lot, offer };
}

export function loadLinesToSell({ to, lines, occurredAt }: Sell, load: Load, act: Act, isReported = false) {
  assertDifferentLots(lines);
  const isKeepersWord = isReported || holdsRole(load(membership, memberStream(act.actor)), 'keeper');
  const dated = isKeepersWord ? { leftAt: occurredAt, isReported } : {};
  const planned = new PlannedTakings();
  return lines.map(({ lot: id, quantity, purpose, price, request, moreToCome }) => {
    const lot = requireLot(id, load);
    // A handover takes its id from `newId()`, which here would be the sale's.
    const newId = (label = `transfer of ${id}`) => act.newId(label);
    const terms = { lot: id, to, passes, ...defined({ quantity, purpose, occurredAt, request, moreToCome }) };
    const loaded = loadOfferContext(lot, { ...terms, ...dated, transfer: newId() }, planned.addTo(load), act);
    const context = {
      ...loaded,
      ...act,
      ...planned.factsFor(to),
      newId,
      destination: undefined,
      ...(isReported ? { reported: { alsoBroke: [] } } : { skipsEndedQuota: lines.length > MAX_LIMITED_LINES }),
    };
    return { lot, terms, price, context, isLimited: planned.plan(lot, quantity, newId(), context) };
  });
}

function loadLinesToAnswer(chosen: readonly WeighedLine[], load: Load, act: Act, sale: Sale) {
  assertDifferentLots(chosen);
  const planned = new PlannedTakings();
  return chosen.map(({ lot: id, arrived }) => {
    const { transfer } = sale.lines.find(({ lot }) => lot === id) ?? {};
    if (transfer === undefined) throw tradeRejections.NoSuchSaleLine({ lot: id });
    const lot = requireLineOfSale(id, load);
    const terms = { lot: id, transfer, ...defined({ arrived }) };
    const loaded = loadRecordedHandoverContext(lot, terms, planned.addTo(load), act);
    const skipsEndedQuota = sale.lines.length > MAX_LIMITED_LINES;
    const context = { ...loaded, ...act, ...planned.factsFor(loaded.recipient.id), skipsEndedQuota };
    return { lot, terms, context, isLimited: planned.plan(lot, arrived, transfer, context) };
  });
}

/**
 * `lines` are those that the command names or, if it names none, all that can still be answered. `others` stay on offer.
 */
export function loadLinesOnOffer({ lines: named }: AcceptSale, load: Load, act: Act, sale: Sale) {
  const open = sale.lines.filter((line) => isOnOffer(line, load));
  const chosen = named ?? open;
  if (chosen.length === 0) throw custodyRejections.NoSuchOffer();
  const others = open.filter(({ lot }) => !chosen.some((one) => one.lot === lot));
  return { lines: loadLinesToAnswer(chosen, load, act, sale), others: loadLinesToAnswer(others, load, act, sale) };
}
