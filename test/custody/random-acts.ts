// Every act of custody, with what it works on chosen by dice. Many are refused, and that is part of the history.
import { evolveLot, isEmpty, lotFold, type AnyLotEvent, type HeldLot } from '#custody';
import type { Recorded } from '#kernel';
import type { Somebody } from '../support/person.ts';
import { kg, type TownWithYard } from '../support/town-builders.ts';

type Request = readonly [who: Somebody, request: string, body?: object];

export function lotsNamedBy({ data }: Recorded): string[] {
  const { lot, part, into } = data as Record<string, unknown>;
  return [lot, part, into].filter((one) => typeof one === 'string');
}

/** Brings the lots that an event names up to date. */
export function foldInto(lots: Map<string, HeldLot>, event: Recorded): void {
  for (const id of lotsNamedBy(event)) {
    const after = evolveLot(lots.get(id) ?? lotFold.initial, event as Recorded<AnyLotEvent>);
    if (after.status === 'held') lots.set(id, after);
  }
}

export function randomActs(
  town: TownWithYard & { readonly dealer: string },
  materials: readonly string[],
  history: readonly Recorded[],
  all: readonly HeldLot[],
  dice: readonly number[],
  place = town.place,
) {
  const { kim, lee, mara, rana, community, meridian, dealer, loom } = town;
  let thrown = 0;
  const pick = <T>(from: readonly T[]) => from[(dice[thrown++ % dice.length] as number) % from.length] as T;
  const amount = () => kg(pick(['0.001', '7', '12.5', '90', '600']));
  const by = (party?: string) => (party === meridian ? rana : party === mara.id ? mara : kim);
  /** One of the last few, so that writers meet on the same things. */
  const recent = (type: string) =>
    (pick(history.filter((event) => event.type === type).slice(-2))?.data ?? {}) as Record<string, string>;
  const lotThat = (is: (lot: HeldLot) => boolean) =>
    pick(all.filter((one) => !isEmpty(one) && is(one)).slice(-8)) ?? pick(all);
  const lot = lotThat(() => true);
  const twin = lotThat((one) => one !== lot && one.material === lot.material && one.custodian === lot.custodian);
  const offered = lotThat((one) => one.offer !== undefined);
  const atLoom = lotThat((one) => one.custodian === loom);
  const here = lotThat((one) => one.place === place);
  const sold = lotThat((one) => one.custodian === dealer);
  const lent = lotThat((one) => one.loan !== undefined);
  const when = pick([
    {},
    {},
    { occurredAt: town.in({ hours: -1 }) },
    { occurredAt: town.in({ days: -pick([1, 2, 5]) }) },
  ]);
  const on = (what: string, body: object): Request => [
    by(lot.custodian),
    `POST /lots/${lot.lot}/${what}`,
    { ...body, ...when },
  ];
  const answer = (what: string, body: object): Request => [
    by(offered.offer?.to),
    `POST /lots/${offered.lot}/offers/${offered.offer?.transfer}/${what}`,
    body,
  ];
  const terms = {
    to: pick([community, loom, mara.id, meridian, meridian]),
    passes: pick(['custody', 'ownership-and-custody']),
  };
  const loan = { until: town.in({ days: 3 }).slice(0, 10) };
  const load = { quantity: kg(pick([40, 800.25])), provenance: 'Quay', confirmed: true, ...when };
  const run = recent('RunRecorded');
  const box = recent('ContainerRegistered');
  const boxOffer = recent('ContainerOffered');
  const counted = recent('LotCounted');
  const proposed = recent('RunCorrectionProposed');
  const theft = history.findLast(({ data }) => (data as { cause?: string }).cause === 'taken')?.data as
    | Record<string, string>
    | undefined;
  const weighed = pick([
    history.findLast(({ data }) => (data as { partOf?: { kind: string } }).partOf?.kind === 'transfer'),
    history.findLast(({ type }) => type === 'OfferAccepted'),
  ]);
  const weighedLot = (weighed?.data as { lot: string } | undefined)?.lot;
  const [hasRejects, correctsRejects] = dice.slice(-2).map((die) => die % 2 === 0);
  const product = ((run['outputs'] ?? []) as readonly { lot: string }[]).at(correctsRejects ? -1 : 0);
  const rejects = hasRejects ? [{ material: materials[0], quantity: kg(1), operation: 'D1' }] : [];
  const outputs = [{ material: pick(materials), quantity: kg(6 - rejects.length) }, ...rejects];
  return {
    intake: [
      kim,
      'POST /intakes',
      {
        ...load,
        material: pick(materials),
        owner: pick([community, community, meridian]),
        custodian: pick([community, loom]),
        place,
      },
    ],
    heap: [
      kim,
      'POST /intakes',
      { ...load, material: lot.material, owner: lot.owner, custodian: lot.custodian, into: lot.lot },
    ],
    split: on('splits', { parts: [amount()] }),
    merge: on('merges', { lots: [twin.lot] }),
    move: on('moves', { place }),
    find: on('finds', { quantity: amount(), reason: 'Behind the press' }),
    writeOff: on('write-offs', {
      ...pick([
        { cause: 'used' },
        { cause: 'lost' },
        { cause: 'disposed', operation: pick(['R1', 'R3', 'R12', 'D1']) },
      ]),
      ...pick([{}, { quantity: amount() }]),
      reason: 'Gone',
    }),
    theft: on('write-offs', { cause: 'taken', quantity: amount(), reason: 'A cut fence' }),
    recover: [by(theft?.['custodian']), `POST /lots/${theft?.['lot']}/recoveries`, { quantity: kg('0.001') }],
    offer: on('offers', terms),
    offerPart: on('offers', { ...terms, quantity: amount() }),
    sell: on('handovers', { ...terms, to: dealer, ...pick([{}, { quantity: amount() }]) }),
    comeBack: [kim, `POST /lots/${sold.lot}/handovers`, { ...terms, to: community, place, ...when }],
    lend: on('offers', { ...terms, passes: 'custody', loan, ...pick([{}, { quantity: amount() }]) }),
    lendToDealer: on('handovers', { to: dealer, passes: 'custody', loan, quantity: amount() }),
    getBack: [kim, `POST /loans/${lent.lot}/return`, { ...pick([{}, { quantity: amount() }]), ...when }],
    extend: [kim, `POST /loans/${lent.lot}/extension`, { until: town.in({ days: 9 }).slice(0, 10) }],
    buyHeld: [kim, `POST /lots/${lot.lot}/offers`, { to: lot.custodian, passes: 'ownership-and-custody' }],
    accept: answer('acceptance', when),
    weigh: answer('acceptance', { arrived: amount(), ...pick([{}, { refused: kg(2), reason: 'Wet' }]) }),
    decline: answer('refusal', {}),
    correct: [
      kim,
      `POST /lots/${pick([lot.lot, recent('LotRegistered')['lot']])}/corrections`,
      { ...pick([{}, { quantity: amount() }, { quantity: kg(900) }]), reason: 'A slip' },
    ],
    confirm: [lee, `POST /corrections/${recent('CorrectionProposed')['correction']}/confirmation`],
    count: [kim, 'POST /counts', { place, lots: [{ lot: here.lot, quantity: amount() }], ...when }],
    confirmCount: [lee, `POST /counts/${counted['count']}/lots/${counted['lot']}/confirmation`],
    pack: [kim, 'POST /containers', { name: 'Pallet', place, lots: [here.lot] }],
    unpack: [
      kim,
      `POST /containers/${recent('LotPacked')['container']}/unpackings`,
      { lots: [recent('LotPacked')['lot']] },
    ],
    offerBox: [kim, `POST /containers/${box['container']}/offers`, terms],
    acceptBox: [by(boxOffer['to']), `POST /containers/${boxOffer['container']}/offers/${boxOffer['offer']}/acceptance`],
    run: [
      kim,
      'POST /runs',
      {
        facility: loom,
        inputs: [{ lot: atLoom.lot, quantity: kg(7) }],
        outputs,
        ...when,
        losses: [{ name: 'Water', mass: kg(1) }],
      },
    ],
    correctRun: [
      kim,
      `POST /runs/${run['run']}/corrections`,
      {
        lots: [{ lot: product?.lot, quantity: kg(pick([5, 7]) - (correctsRejects ? 5 : 0)) }],
        losses: [],
        reason: 'Tare',
      },
    ],
    strikeRun: [kim, `POST /runs/${run['run']}/cancellation`, { reason: 'Entered twice' }],
    confirmRun: [lee, `POST /runs/${proposed['run']}/corrections/${proposed['correction']}/confirmation`],
    rename: [kim, `PUT /places/${place}/name`, { name: pick(['East yard', 'West yard']) }],
    source: [kim, `PUT /lots/${recent('LotRegistered')['lot']}/source`, { provenance: pick(['Quay', 'Market']) }],
    reweigh: [kim, `POST /lots/${weighedLot}/corrections`, { entry: weighed?.position, quantity: amount() }],
  } satisfies Record<string, Request>;
}
