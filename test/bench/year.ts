// A community's last 400 days, for the dashboard's bench. Whatever its size, it has the same days, materials, outside
// parties, protocols and votes. Only the loads, sales, refusals and reports of each day are more or fewer.
import { CHARTER_STREAM, partyStream } from '#community';
import { attemptStream, lotStream } from '#custody';
import { sabotageStream } from '#defence/sabotage';
import { chapter, COMMUNITY, FOUNDING_EVENTS, idOf, lotOf, material, memberOf, pastVote, seeded } from './history.ts';
import type { Chapter } from './history.ts';

export const DAYS = 400;
export const MEMBERS = 60;
const DAY = 86_400_000;
const MATERIALS = 12;
const PARTIES = 6;
const PROTOCOLS = 4;
const DAYS_BETWEEN_VOTES = 14;
const DAYS_BETWEEN_PROTOCOLS = 30;
const KEEPER = memberOf(0);

const partyOf = (n: number): string => idOf('party', n);
/** Protocol `n` keeps material `n` here. The other materials are sold. */
const protocolOf = (n: number): string => `keep-${n}`;

export function enactProtocol(n: number): Chapter {
  const data = {
    proposal: idOf('enacting proposal', n),
    protocol: protocolOf(n),
    title: `Material ${n} stays here`,
    prose: 'Nothing leaves.',
    clauses: [{ kind: 'untouchable', id: 'stays', materials: [material(n)], parties: 'all-external', exceptions: [] }],
    charterRevision: n + 2,
  } as const;
  return chapter(CHARTER_STREAM, 'system', [{ type: 'ProtocolEnacted', data }], FOUNDING_EVENTS + n);
}

class Yard {
  private readonly random = seeded(32);
  private made = 0;
  private rounds = 0;

  /** Three loads, one sale and one siphon attempt; now and then a blocked offer or a sabotage report. */
  *work(protocolsInForce: number, sealedText: string): Generator<Chapter> {
    this.rounds += 1;
    const kept = this.below(protocolsInForce);
    const lot = this.nextLot();
    yield chapter(lotStream(lot), KEEPER, [this.takeIn(lot, kept)]);
    const other = this.nextLot();
    yield chapter(lotStream(other), KEEPER, [this.takeIn(other, this.below(MATERIALS))]);
    yield this.sell(PROTOCOLS + this.below(MATERIALS - PROTOCOLS));
    yield this.refuse('request', lot, kept);
    if (this.rounds % 5 === 0) yield this.refuse('offer', lot, kept);
    if (this.rounds % 100 === 0) yield this.reportSabotage(sealedText);
  }

  private takeIn(lot: string, n: number) {
    const quantity = { amount: `${100 + this.below(900)}.5`, unit: 'KGM' } as const;
    const held = { owner: COMMUNITY, custodian: COMMUNITY, location: 'Yard' };
    return {
      type: 'LotRegistered',
      data: {
        lot,
        material: material(n),
        quantity,
        method: 'weighed',
        ...held,
        provenance: 'collected',
        model: 'segregated',
      },
    } as const;
  }

  private sell(n: number): Chapter {
    const lot = this.nextLot();
    const data = {
      lot,
      material: material(n),
      transfer: idOf('transfer', this.made),
      from: COMMUNITY,
      owner: COMMUNITY,
      to: partyOf(this.below(PARTIES)),
      passes: 'ownership-and-custody',
    } as const;
    return chapter(lotStream(lot), KEEPER, [
      this.takeIn(lot, n),
      { type: 'CustodyOffered', data },
      { type: 'OfferAccepted', data },
    ]);
  }

  private refuse(act: 'request' | 'offer', lot: string, n: number): Chapter {
    const attempt = idOf('attempt', (this.made += 1));
    const party = partyOf(this.below(PARTIES));
    const refusal = {
      attempt,
      lot,
      material: material(n),
      quantity: { amount: '100', unit: 'KGM' },
      clauses: [{ protocol: protocolOf(n), clause: 'stays', words: 'What is ours stays here.' }],
      charterRevision: n + 2,
      actor: KEEPER,
    } as const;
    return chapter(attemptStream(attempt), KEEPER, [
      act === 'request'
        ? { type: 'SiphonAttempted', data: { ...refusal, kind: 'automatic', act, party } }
        : { type: 'OfferDenied', data: { ...refusal, from: COMMUNITY, intendedReceiver: party, passes: 'custody' } },
    ]);
  }

  private reportSabotage(statement: string): Chapter {
    const sabotage = idOf('sabotage', (this.made += 1));
    const report = { sabotage, facility: partyOf(PARTIES) };
    return chapter(sabotageStream(sabotage), KEEPER, [
      { type: 'SabotageReported', data: { ...report, reporter: KEEPER, statement, evidence: [], needed: 1 } },
      { type: 'SabotageCorroborated', data: { ...report, by: memberOf(1) } },
      { type: 'SabotageConfirmed', data: { ...report, k: 1 } },
    ]);
  }

  private nextLot(): string {
    return lotOf((this.made += 1));
  }

  private below(limit: number): number {
    return Math.floor(this.random() * limit);
  }
}

/** What the council does on a day, whatever the size of the history. */
function* govern(day: number): Generator<Chapter> {
  for (let n = 0; day === 0 && n <= PARTIES; n += 1) {
    const data = { party: partyOf(n), kind: n < PARTIES ? 'external' : 'facility', name: `Party ${n}` } as const;
    yield chapter(partyStream(data.party), KEEPER, [{ type: 'PartyRegistered', data }]);
  }
  const protocol = day / DAYS_BETWEEN_PROTOCOLS;
  if (Number.isInteger(protocol) && protocol < PROTOCOLS) yield enactProtocol(protocol);
  if (day % DAYS_BETWEEN_VOTES === 0) yield* pastVote(day, MEMBERS);
}

/** About so many events, spread evenly over the days from `start`. */
export function* yearOf(events: number, start: number, sealedText: string): Generator<Chapter> {
  const yard = new Yard();
  let written = 0;
  function* dated(chapters: Iterable<Chapter>, at: number): Generator<Chapter> {
    for (const one of chapters) {
      written += one.events.length;
      yield { ...one, at };
    }
  }
  for (let day = 0; day < DAYS; day += 1) {
    const at = start + day * DAY;
    yield* dated(govern(day), at);
    const protocolsInForce = Math.min(Math.floor(day / DAYS_BETWEEN_PROTOCOLS) + 1, PROTOCOLS);
    do yield* dated(yard.work(protocolsInForce, sealedText), at);
    while (written < (events * (day + 1)) / DAYS);
  }
}
