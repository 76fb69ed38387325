// What an outside party's representative can request and accept, before and after a protocol comes into force.
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import type { Response } from 'supertest';
import { journey } from '../support/journey.ts';
import { told, type Person } from '../support/person.ts';
import type { TestTown } from '../support/town.ts';
import { openTown } from '../support/town-builders.ts';

journey();

let town: TestTown;
let kim: Person;
let rana: Person;
let captain: Person;
let ferry: string;
let meridian: string;
let before: string;
let after: string;
let refusedRequest: Response;
let refusedAcceptance: Response;
let deniedOffer: Response;

const ask = (lot: string, who = rana) => who.posts('/requests', { party: meridian, lot, purpose: 'To bale and ship.' });
const offer = (lot: string, more: object = {}) =>
  kim.posts(`/lots/${lot}/offers`, { to: meridian, passes: 'custody', ...more });
const untouchable = { kind: 'untouchable', id: 'silk', materials: ['silk'], parties: 'all-external' };

beforeAll(async () => {
  town = await openTown();
  kim = await town.member('Kim', ['keeper']);
  await town.addsMaterial('silk');
  const lots = [await town.ownLot('silk', town.oren, '80'), await town.ownLot('silk', town.oren, '120')];
  // Oren gives both lots to the community.
  for (const lot of lots) {
    const offered = await town.oren.posts(`/lots/${lot}/offers`, {
      to: town.community,
      passes: 'ownership-and-custody',
    });
    await kim.posts(`/lots/${lot}/offers/${offered.body.id}/acceptance`);
  }
  [before, after] = lots as [string, string];
});
afterAll(() => town.close());

describe('given a party that nobody has registered', () => {
  test('when a steward registers it and invites its representative for too long a term, or a stranger invites, then the invitation is refused', async () => {
    expect(told(await kim.posts('/parties', { kind: 'facility', name: 'Meridian' }))).toBe('403 StewardRequired');
    const registered = await town.zara.posts('/parties', { kind: 'external', name: 'Meridian' });
    expect(told(registered)).toBe('200 PartyRegistered');
    meridian = registered.body.id;
    const invite = (who: Person, party: string, until: string) =>
      who.posts(`/parties/${party}/invitations`, { scope: ['requests', 'transfers'], until });
    expect(told(await invite(kim, meridian, town.in({ days: 90 })))).toBe('403 StewardRequired');
    expect(told(await invite(town.zara, kim.id, town.in({ days: 90 })))).toBe('404 PartyNotRegistered');
    expect(told(await invite(town.zara, meridian, town.in({ days: 4 * 365 })))).toBe('422 InvalidTerm');
    const invited = await invite(town.zara, meridian, town.in({ days: 90 }));
    rana = await town.anybody.accepts(invited.body.invitation, invited.body.code, 'Rana');
  });

  test('then Rana sees whom she acts for and until when, and only public information about the community', async () => {
    const head = await town.head();
    const page = await rana.reads('/my-page', head);
    const parties = [
      { party: meridian, name: 'Meridian', scope: ['requests', 'transfers'], until: town.in({ days: 90 }) },
    ];
    expect(page.body).toMatchObject({ name: 'Rana', status: 'none', parties });
    expect((await rana.reads('/lots', head)).body.rows).toEqual([]);
    expect((await rana.reads('/members', head)).body.rows).toEqual([]);
    const draft = {
      title: 'Free trade',
      prose: 'For all.',
      measure: { kind: 'adopt-protocol', protocol: 'free-trade', clauses: [] },
    };
    expect(told(await rana.posts('/proposals', draft))).toBe('403 MembersOnly');
  });
});

describe('given no protocol in force', () => {
  test('when Rana requests a lot, then the keepers see her request, and she can withdraw it', async () => {
    const asked = await ask(before);
    expect(told(asked)).toBe('200 MaterialRequested');
    const { waiting } = (await kim.reads('/my-page', asked)).body;
    expect(waiting.requests).toEqual([expect.objectContaining({ key: asked.body.id, party: meridian, lot: before })]);
    expect(told(await rana.posts(`/requests/${asked.body.id}/withdrawal`))).toBe('200 RequestWithdrawn');
    expect(told(await offer(before, { request: asked.body.id }))).toBe('409 RequestSettled');
  });

  test('when the keepers decline, then she reads that they did', async () => {
    const asked = await ask(before);
    expect(told(await rana.posts(`/requests/${asked.body.id}/refusal`))).toBe('403 NotTheCustodian');
    const declined = await kim.posts(`/requests/${asked.body.id}/refusal`);
    expect(told(declined)).toBe('200 RequestDeclined');
    expect((await rana.reads(`/requests/${asked.body.id}`, declined)).body.state).toBe('declined');
  });

  test('when she asks for a lot that does not exist, or an unauthorised person asks for Meridian, then it is refused', async () => {
    expect(told(await ask(meridian))).toBe('404 NoSuchLot');
    expect(told(await ask(before, kim))).toBe('403 MayNotRequest');
  });

  test('when Kim answers with an offer and she accepts, then Meridian has the lot, and the request is met', async () => {
    const asked = await ask(before);
    expect(told(await offer(after, { request: asked.body.id }))).toBe('422 RequestIsForAnother');
    const offered = await offer(before, { request: asked.body.id });
    expect(told(await kim.posts(`/requests/${asked.body.id}/refusal`))).toBe('409 RequestBeingAnswered');
    const accepted = await rana.posts(`/lots/${before}/offers/${offered.body.id}/acceptance`, {
      location: 'Meridian’s barge',
    });
    expect(told(accepted)).toBe('200 OfferAccepted');
    expect((await rana.reads(`/requests/${asked.body.id}`, accepted)).body.state).toBe('met');
    const held = (await rana.reads('/lots', accepted)).body.rows;
    expect(held).toEqual([expect.objectContaining({ key: before, custodian: meridian, location: 'Meridian’s barge' })]);
    expect(told(await ask(before))).toBe('409 HeldAlready');
  });
});

describe('given a protocol that makes silk untouchable', () => {
  let standing: Response;

  beforeAll(async () => {
    // Offered while it was allowed, and still open when the protocol comes into force.
    standing = await offer(after);
    await town.enacts('sovereignty', [untouchable]);
  });

  test('when Rana accepts the old offer, then the new protocol applies: she is refused, and the attempt is recorded', async () => {
    refusedAcceptance = await rana.posts(`/lots/${after}/offers/${standing.body.id}/acceptance`);
    expect(told(refusedAcceptance)).toBe('422 DeniedByProtocol');
    expect(refusedAcceptance.body.details).toMatchObject({
      charterRevision: 2,
      clauses: [{ protocol: 'sovereignty', clause: 'silk' }],
    });
    await kim.posts(`/lots/${after}/offers/${standing.body.id}/withdrawal`);
  });

  test('when she asks for it, then the request itself is refused, with clause and revision, and recorded', async () => {
    refusedRequest = await ask(after);
    expect(told(refusedRequest)).toBe('422 DeniedByProtocol');
    expect(refusedRequest.body.details.clauses[0].words).toContain('No external party may acquire silk');
    // With another idempotency key this is a new attempt. With the same key it is not.
    const again = await rana.posts('/requests', { party: meridian, lot: after, purpose: 'Please.' }, { key: 'please' });
    const resent = await rana.posts(
      '/requests',
      { party: meridian, lot: after, purpose: 'Please.' },
      { key: 'please' },
    );
    expect(resent.body.details.attempt).toBe(again.body.details.attempt);
  });

  test('when Kim offers it to Meridian, then the protocol denies his offer, which does not count as Meridian’s attempt', async () => {
    deniedOffer = await offer(after);
    expect(told(deniedOffer)).toBe('422 DeniedByProtocol');
    const denied = await town.oren.reads('/denied-offers', deniedOffer);
    expect(denied.body.rows).toEqual([
      expect.objectContaining({ key: deniedOffer.body.details.attempt, actor: kim.id, intendedReceiver: meridian }),
    ]);
  });

  test('then the defence log has three refused requests from Meridian and, separately, one denied offer', async () => {
    const rows = (await town.oren.reads('/refused-requests', deniedOffer)).body.rows as readonly Record<
      string,
      unknown
    >[];
    expect(rows.map(({ act, party, called, charterRevision }) => ({ act, party, called, charterRevision }))).toEqual(
      ['request', 'request', 'acceptance'].map((act) => ({
        act,
        party: meridian,
        called: 'refused request',
        charterRevision: 2,
      })),
    );
    expect((await town.oren.reads('/denied-offers', deniedOffer)).body.rows).toHaveLength(1);
  });

  test('then Rana sees what was refused to her party, and not what Kim tried', async () => {
    const own = await rana.reads('/refused-requests', deniedOffer);
    expect(own.body.rows).toHaveLength(3);
    const one = await rana.reads(`/refused-requests/${refusedRequest.body.details.attempt}`, refusedRequest);
    expect(one.body).toMatchObject({ lot: after, act: 'request' });
    expect((await rana.reads('/denied-offers', deniedOffer)).body.rows).toEqual([]);
    expect(told(await town.anybody.reads('/refused-requests'))).toBe('401 TokenRequired');
  });

  test('when somebody registers the lot as hers, then that is denied too, and the books are unchanged', async () => {
    const denied = await kim.posts('/lots', {
      material: 'silk',
      quantity: { amount: '5', unit: 'KGM' },
      method: 'weighed',
      owner: meridian,
      custodian: meridian,
      location: 'barge',
      provenance: 'found',
      model: 'segregated',
    });
    expect([told(denied), denied.body.position]).toEqual(['422 DeniedByProtocol', undefined]);
    const kept = await town.oren.reads(`/lots/${after}`, await town.head());
    expect(kept.body).toMatchObject({ custodian: town.community, owner: town.community });
  });

  test('when the protocol names a carrier as its exception, then that carrier, and only it, may have silk', async () => {
    ferry = await town.party('carrier', 'Ferry');
    captain = await town.representative(ferry, 'Cato');
    await town.enacts('sovereignty', [{ ...untouchable, exceptions: [ferry] }]);
    const offered = await offer(after, { to: ferry });
    expect(told(await captain.posts(`/lots/${after}/offers/${offered.body.id}/acceptance`))).toBe('200 OfferAccepted');
    expect(told(await ask(after))).toBe('422 DeniedByProtocol');
  });
});

describe('given a party that people vote on', () => {
  const ferryman = async (...known: number[]) => (await town.zara.reads(`/parties/${ferry}`, ...known)).body;

  test('when it is made an ally, then members can see that, and it cannot be made one twice', async () => {
    const { closed, page } = await town.decides({ kind: 'ally-party', party: ferry });
    expect(page.state).toBe('enacted');
    expect(await ferryman(closed)).toMatchObject({ name: 'Ferry', standing: 'allied' });
    const again = await town.oren.posts('/proposals', {
      title: 'Again',
      prose: 'Twice as much.',
      measure: { kind: 'ally-party', party: ferry },
    });
    expect(told(again)).toBe('422 AlliedAlready');
  });

  test('when it is expelled, then it gets nothing more, and hands over what it has', async () => {
    const { closed } = await town.decides({ kind: 'expel-party', party: ferry });
    expect(await ferryman(closed)).toMatchObject({ standing: 'expelled' });
    expect(told(await offer(before, { to: ferry }))).toBe('403 NotTheCustodian');
    expect(told(await captain.posts('/requests', { party: ferry, lot: before, purpose: 'To ship.' }))).toBe(
      '403 MayNotRequest',
    );
    const back = await captain.posts(`/lots/${after}/offers`, { to: town.community, passes: 'custody' });
    expect(told(back)).toBe('200 CustodyOffered');
    expect(told(await kim.posts(`/lots/${after}/offers/${back.body.id}/acceptance`))).toBe('200 OfferAccepted');
    expect(told(await offer(after, { to: ferry }))).toBe('422 CannotHold');
    const invited = await town.zara.posts(`/parties/${ferry}/invitations`, {
      scope: ['transfers'],
      until: town.in({ days: 30 }),
    });
    expect(told(invited)).toBe('404 PartyNotRegistered');
  });

  test('when a party is registered by vote, then it is on the books like any other', async () => {
    const { closed, page } = await town.decides({ kind: 'register-party', partyKind: 'carrier', name: 'Barges' });
    expect(page.state).toBe('enacted');
    const { rows } = (await town.zara.reads('/parties?kind=carrier&standing=registered', closed)).body;
    expect(rows).toMatchObject([{ name: 'Barges' }]);
  });
});

describe('given an appointment that ends', () => {
  test('when it is revoked, then Rana acts for nobody, and her party keeps the lots it held', async () => {
    const removed = await town.zara.deletes(`/parties/${meridian}/representatives/${rana.id}`);
    expect(told(removed)).toBe('200 RepresentativeRemoved');
    expect(told(await town.zara.deletes(`/parties/${meridian}/representatives/${rana.id}`))).toBe('409 NotRepresented');
    expect(told(await ask(after))).toBe('403 MayNotRequest');
    expect((await rana.reads('/refused-requests', removed)).body.rows).toEqual([]);
    expect((await town.oren.reads(`/lots/${before}`, removed)).body.custodian).toBe(meridian);
  });
});
