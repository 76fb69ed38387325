// The actions that somebody may take on a lot, and why not the others. Pages choose their forms by this.
import { beforeEach, describe, expect, test } from '@jest/globals';
import { communityView, type Clause } from '#community';
import {
  partiesBarredFrom,
  materialCustodyView,
  mayWithdrawRequest,
  lotPermissionsFor,
  offersAwaitingConfirmation,
  type LotPermissions,
  type RequestRow,
} from '#custody';
import { AcceptOffer, ConfirmTransfer, OfferCustody } from '#custody/lots/lot.commands.ts';
import { RequestMaterial } from '#custody/lots/request.commands.ts';
import { protocolStatusView } from '#governance/protocol-status/protocol-status.view.ts';
import { COMMUNITY, InMemoryTown, idOf, MIDSUMMER, silkStays } from '../in-memory-town.ts';

const SECOND: Clause = { kind: 'two-person', id: 'pairs', materials: ['biosilk'], second: 'keeper' };

let town: InMemoryTown;
let lot: string;
beforeEach(async () => {
  town = await InMemoryTown.found();
  for (const name of ['zara', 'mo']) await town.member(name);
  for (const name of ['ama', 'emre']) await town.member(name, 'keeper');
  await town.party('works', 'facility');
  await town.party('meridian', 'external');
  await town.party('aurelia', 'external', ['transfers']);
  lot = await town.lot();
});

const asking = (name: string) => ({
  viewer: town.viewer(name),
  people: town.tables(communityView),
  governance: town.tables(protocolStatusView),
  now: MIDSUMMER,
});
const may = (name: string, id = lot): LotPermissions =>
  lotPermissionsFor(town.tables(materialCustodyView), asking(name), id) as LotPermissions;
const who = (act: keyof LotPermissions): string[] =>
  ['zara', 'kaito', 'works-agent', 'meridian-agent', 'aurelia-agent'].filter((name) => may(name)[act].may);

describe('a lot that nobody has offered', () => {
  test('can be offered by somebody acting for its holder, and its ownership only if they also act for the owner', async () => {
    expect(who('offer')).toEqual(['kaito']);
    expect(may('kaito').offer).toEqual({ may: true, as: COMMUNITY, owned: true });
    expect(may('zara').offer).toEqual({ may: false, why: 'NotTheCustodian' });
    const lent = await town.lot({ custodian: idOf('works') });
    expect(may('works-agent', lent).offer).toEqual({ may: true, as: idOf('works'), owned: false });
  });

  test('can be requested for any party that the person is appointed to make requests for', async () => {
    expect(who('ask')).toEqual(['works-agent', 'meridian-agent']);
    expect(may('meridian-agent').ask).toEqual({ may: true, as: [idOf('meridian')] });
    expect(may('aurelia-agent').ask).toEqual({ may: false, why: 'MayNotRequest' });
    const theirs = await town.lot({ custodian: idOf('works') });
    expect(may('works-agent', theirs).ask).toEqual({ may: false, why: 'HeldAlready' });
  });

  test('has one open request per party at a time, which its holder answers', async () => {
    await town.does('meridian-agent', RequestMaterial, { party: idOf('meridian'), lot, purpose: 'Samples' });
    expect(may('meridian-agent').ask).toEqual({ may: false, why: 'AskedAlready' });
    expect(who('reply')).toEqual(['kaito']);
  });

  test('can have its request withdrawn by the requester, unless an offer answers it', async () => {
    const request = await town.makes('meridian-agent', RequestMaterial, {
      party: idOf('meridian'),
      lot,
      purpose: 'Samples',
    });
    const takesBack = (name: string) =>
      mayWithdrawRequest(asking(name), town.tables(materialCustodyView).request.get(request) as RequestRow);
    expect(['meridian-agent', 'aurelia-agent', 'kaito'].map(takesBack)).toEqual([
      { may: true, as: idOf('meridian') },
      { may: false, why: 'MayNotRequest' },
      { may: false, why: 'MayNotRequest' },
    ]);
    await town.does('kaito', OfferCustody, { lot, to: idOf('meridian'), passes: 'custody', request });
    expect(takesBack('meridian-agent')).toEqual({ may: false, why: 'RequestBeingAnswered' });
  });

  test('has no offer to answer, withdraw or confirm', () => {
    const { answer, withdraw, confirm } = may('kaito');
    expect([answer, withdraw, confirm]).toEqual([1, 2, 3].map(() => ({ may: false, why: 'NoSuchOffer' })));
  });

  test('an unknown lot is not found', () => {
    expect(may('kaito', idOf('no lot'))).toBeUndefined();
  });
});

describe('a lot on offer', () => {
  let transfer: string;
  beforeEach(async () => {
    transfer = await town.makes('kaito', OfferCustody, { lot, to: idOf('works'), passes: 'custody' });
  });

  test('is answered by somebody acting for the receiver, and withdrawn by somebody acting for the holder', () => {
    expect([who('answer'), who('withdraw'), who('offer')]).toEqual([['kaito', 'works-agent'], ['kaito'], []]);
    expect(may('works-agent').answer).toEqual({ may: true, as: idOf('works'), missing: [] });
    expect([may('kaito').offer, may('works-agent').ask]).toEqual(
      [1, 2].map(() => ({ may: false, why: 'AlreadyOffered' })),
    );
  });

  test('needs nobody to confirm it while no clause asks for a second person', () => {
    expect(may('ama').confirm).toEqual({ may: false, why: 'MayNotConfirm' });
  });

  test('waits for another keeper, not the one who offers or accepts, if a clause requires it', async () => {
    await town.enact('second-hands', SECOND);
    expect(may('works-agent').answer).toMatchObject({ missing: ['keeper'] });
    const confirms = () =>
      Object.fromEntries(['ama', 'kaito', 'zara', 'works-agent'].map((name) => [name, may(name).confirm]));
    expect(confirms()).toEqual({
      ama: { may: true },
      kaito: { may: false, why: 'OwnOffer' },
      zara: { may: false, why: 'MayNotConfirm' },
      'works-agent': { may: false, why: 'MayNotConfirm' },
    });
    const awaited = (name: string) =>
      offersAwaitingConfirmation(town.tables(materialCustodyView), asking(name), 10).map(({ key }) => key);
    expect(['ama', 'kaito', 'zara'].map(awaited)).toEqual([[transfer], [], []]);
    await town.does('ama', ConfirmTransfer, { lot, transfer });
    expect(awaited('emre')).toEqual([]);
    expect(may('works-agent').answer).toMatchObject({ missing: [] });
    expect([may('ama').confirm, may('emre').confirm]).toEqual([
      { may: false, why: 'ConfirmedAlready' },
      { may: false, why: 'MayNotConfirm' },
    ]);
    await town.does('works-agent', AcceptOffer, { lot, transfer });
    expect(may('works-agent').offer.may).toBe(true);
  });

  test('anybody who is shown as able to accept an offer has the authority to accept it', async () => {
    for (const name of ['zara', 'works-agent']) {
      const refused = await town.does(name, AcceptOffer, { lot, transfer }).then(
        () => undefined,
        ({ name: why }: Error) => why,
      );
      const { answer } = name === 'zara' ? may(name) : { answer: { may: true } };
      expect(refused).toBe(answer.may ? undefined : (answer as { readonly why: string }).why);
    }
  });
});

test('a protocol bars outside parties from a material, except those with an exception or a quota', async () => {
  await town.party('carts', 'carrier');
  await town.party('deepwell', 'external');
  const closed = (material: string) =>
    partiesBarredFrom({ ...asking('kaito'), people: town.tables(communityView) }, material);
  expect(closed('biosilk').size).toBe(0);
  await town.enact(
    'silk-stays',
    silkStays({
      exceptions: [idOf('carts')],
      quotas: [{ party: idOf('deepwell'), quantity: { amount: '5', unit: 'KGM' }, window: { days: 30 } }],
    }),
  );
  expect([...closed('biosilk')]).toEqual([
    [idOf('meridian'), 'silk-stays'],
    [idOf('aurelia'), 'silk-stays'],
  ]);
  expect(closed('pet-flakes').size).toBe(0);
});
