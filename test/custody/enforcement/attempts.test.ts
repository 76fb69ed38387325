// The two ways to run into a protocol, a refused request and a denied offer: how each is recorded, and who sees it.
import { beforeEach, describe, expect, test } from '@jest/globals';
import { PUBLIC } from '#community';
import type { Viewer } from '#kernel';
import { AcceptOffer, OfferCustody } from '#custody/lots/lot.commands.ts';
import { RequestMaterial } from '#custody/lots/request.commands.ts';
import { attemptStream } from '#custody';
import {
  ATTEMPT_LABEL,
  defenceLogView,
  listDeniedOffers,
  findRefusedRequest,
  listRefusedRequests,
} from '#defence/defence-log';
import { COMMUNITY, InMemoryTown, idOf, MIDSUMMER, refusal, silkStays } from '../in-memory-town.ts';

let town: InMemoryTown;
let meridian: string;
let aurelia: string;
let lot: string;
beforeEach(async () => {
  town = await InMemoryTown.found();
  await town.member('zara');
  await town.member('anke', 'auditor');
  meridian = await town.party('meridian', 'external');
  aurelia = await town.party('aurelia', 'external');
  lot = await town.lot();
});

const tables = () => town.tables(defenceLogView);
const ask = (party = 'meridian', key?: string) =>
  refusal(
    town.does(
      `${party}-agent`,
      RequestMaterial,
      { party: idOf(party), lot, purpose: 'Samples' },
      key === undefined ? {} : { key },
    ),
  );
const offer = (to: string, by = 'kaito') => town.makes(by, OfferCustody, { lot, to, passes: 'ownership-and-custody' });
const seenBy = (viewer: Viewer) => listRefusedRequests(tables(), viewer).rows.map(({ party }) => party);

describe('a party’s own action that a protocol denies', () => {
  test('is recorded as the party’s attempt if it is a request, with its subject and every clause that denied it', async () => {
    await town.enact('silk-stays', silkStays());
    await town.enact('all-stays', silkStays({ id: 'all', materials: 'all' }));
    const refused = await ask();
    const attempt = refused.details['attempt'] as string;
    expect(findRefusedRequest(tables(), town.viewer('zara'), attempt)).toEqual({
      key: attempt,
      since: expect.any(Number),
      called: 'refused request',
      kind: 'automatic',
      act: 'request',
      party: meridian,
      actor: idOf('meridian-agent'),
      lot,
      material: 'biosilk',
      amount: '12.5',
      unit: 'KGM',
      passes: null,
      transfer: null,
      upheldIn: null,
      charterRevision: 3,
      at: MIDSUMMER,
      barriers: [],
      clauses: [
        {
          protocol: 'silk-stays',
          clause: 'silk',
          words: expect.stringMatching(/^No external party may acquire biosilk/),
        },
        {
          protocol: 'all-stays',
          clause: 'all',
          words: expect.stringMatching(/^No external party may acquire any material/),
        },
      ],
    });
  });

  test('is recorded as an attempt if the party accepts an offer made while it was still allowed', async () => {
    const transfer = await offer(meridian);
    await town.enact('silk-stays', silkStays());
    const refused = await refusal(town.does('meridian-agent', AcceptOffer, { lot, transfer }));
    expect(listRefusedRequests(tables(), town.viewer('zara')).rows).toMatchObject([
      {
        key: refused.details['attempt'],
        act: 'acceptance',
        party: meridian,
        transfer,
        passes: 'ownership-and-custody',
      },
    ]);
    expect(town.events('OfferAccepted')).toEqual([]);
  });

  test('is recorded once in its own stream, however often it is resent, and the refusal says where', async () => {
    await town.enact('silk-stays', silkStays());
    const answers = await Promise.all([ask('meridian', 'same'), ask('meridian', 'same'), ask('meridian', 'same')]);
    expect(new Set(answers.map((one) => JSON.stringify([one, one.recordedAt]))).size).toBe(1);
    const [record, ...more] = town.events('SiphonAttempted');
    expect(more).toEqual([]);
    expect(record).toMatchObject({
      position: answers[0]?.recordedAt,
      stream: attemptStream(answers[0]?.details['attempt'] as string),
      revision: 0,
    });
    await ask();
    const streams = town.events('SiphonAttempted').map(({ stream }) => stream);
    expect(new Set(streams).size).toBe(2);
  });

  test('is labelled a refused request, never siphoning or theft, until somebody upholds it', async () => {
    await town.enact('silk-stays', silkStays());
    await ask();
    const shown = listRefusedRequests(tables(), town.viewer('meridian-agent'));
    expect(shown.rows.map(({ called }) => called)).toEqual([ATTEMPT_LABEL]);
    expect(ATTEMPT_LABEL).toBe('refused request');
    expect(JSON.stringify(shown)).not.toMatch(/siphon|attempt|thef|steal/i);
  });
});

describe('a holder’s denied offer', () => {
  test('does not count as the outsider’s attempt, and names them only as the intended receiver', async () => {
    await town.enact('silk-stays', silkStays());
    const refused = await refusal(offer(meridian));
    expect(listDeniedOffers(tables(), town.viewer('zara')).rows).toEqual([
      {
        key: refused.details['attempt'],
        since: expect.any(Number),
        from: COMMUNITY,
        intendedReceiver: meridian,
        actor: idOf('kaito'),
        countsAt: null,
        request: null,
        lot,
        material: 'biosilk',
        amount: '12.5',
        unit: 'KGM',
        passes: 'ownership-and-custody',
        barriers: [],
        clauses: [expect.objectContaining({ protocol: 'silk-stays', clause: 'silk' })],
        charterRevision: 2,
        at: MIDSUMMER,
      },
    ]);
    expect(listRefusedRequests(tables(), town.viewer('zara')).rows).toEqual([]);
    expect(listRefusedRequests(tables(), town.viewer('zara'), { party: meridian }).rows).toEqual([]);
    expect(findRefusedRequest(tables(), town.viewer('zara'), refused.details['attempt'] as string)).toBeUndefined();
  });

  test('names the holder who made it, not the owner of the lot', async () => {
    lot = await town.lot({ owner: idOf('zara') });
    await town.enact('silk-stays', silkStays());
    await refusal(town.does('kaito', OfferCustody, { lot, to: meridian, passes: 'custody' }));
    expect(listDeniedOffers(tables(), town.viewer('zara')).rows).toMatchObject([{ lot, from: COMMUNITY }]);
  });

  test('is listed separately from refused requests', async () => {
    await town.enact('silk-stays', silkStays());
    await ask();
    await refusal(offer(aurelia));
    expect(listRefusedRequests(tables(), town.viewer('zara')).rows.map(({ party }) => party)).toEqual([meridian]);
    expect(
      listDeniedOffers(tables(), town.viewer('zara')).rows.map(({ intendedReceiver }) => intendedReceiver),
    ).toEqual([aurelia]);
  });

  test('is shown to members and auditors, but not to its intended receiver or any other outsider', async () => {
    await town.enact('silk-stays', silkStays());
    await refusal(offer(meridian));
    const sees = (viewer: Viewer) => listDeniedOffers(tables(), viewer).rows.length > 0;
    expect([town.viewer('zara'), town.viewer('kaito'), town.viewer('anke')].map(sees)).toEqual([true, true, true]);
    expect(
      [town.viewer('meridian-agent'), town.viewer('aurelia-agent'), town.viewer('nobody'), PUBLIC].map(sees),
    ).toEqual([false, false, false, false]);
  });
});

describe('a refused request is shown', () => {
  beforeEach(async () => {
    await town.enact('silk-stays', silkStays());
    await ask('meridian');
    await ask('aurelia');
  });

  test('to members and auditors, who see all of them, newest first', () => {
    for (const name of ['zara', 'kaito', 'anke']) expect(seenBy(town.viewer(name))).toEqual([aurelia, meridian]);
  });

  test('to the party concerned, which sees only its own', () => {
    expect(seenBy(town.viewer('meridian-agent'))).toEqual([meridian]);
    expect(seenBy(town.viewer('aurelia-agent'))).toEqual([aurelia]);
    expect(listRefusedRequests(tables(), town.viewer('meridian-agent'), { party: aurelia }).rows).toEqual([]);
    expect(
      listRefusedRequests(tables(), town.viewer('meridian-agent'), { lot }).rows.map(({ party }) => party),
    ).toEqual([meridian]);
  });

  test('to nobody else, not even by its id', () => {
    for (const viewer of [PUBLIC, town.viewer('nobody')]) expect(seenBy(viewer)).toEqual([]);
    const [own, others] = [meridian, aurelia].map(
      (of) => listRefusedRequests(tables(), town.viewer('zara'), { party: of }).rows[0]?.key ?? '',
    );
    const by = (name: string, id = '') => findRefusedRequest(tables(), town.viewer(name), id)?.party;
    expect([
      by('meridian-agent', own),
      by('meridian-agent', others),
      by('aurelia-agent', own),
      by('nobody', own),
      by('zara', own),
      by('anke', others),
    ]).toEqual([meridian, undefined, undefined, undefined, meridian, aurelia]);
    expect(findRefusedRequest(tables(), PUBLIC, own ?? '')).toBeUndefined();
    expect(findRefusedRequest(tables(), town.viewer('zara'), idOf('no attempt'))).toBeUndefined();
  });

  test('to the party’s current representatives, but not to former ones', async () => {
    await town.remove('meridian-agent', 'meridian');
    expect(seenBy(town.viewer('meridian-agent'))).toEqual([]);
  });
});
