// The document and the service say the same: a community's life over HTTP that succeeds on every route, and mistakes on each of them,
// all held against the OpenAPI document by the letter.
import { randomUUID } from 'node:crypto';
import { mock } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import { contactCode, CONTACT_KEY } from '#community';
import { instantOf } from '#kernel';
import { views as allViews } from '#registry.ts';
import { letterIdOf, unsubscribeTokenOf } from '#personal/notices';
import { newPrivateKey, publicKeyOf, sealBallot, type Sealing } from '#governance';
import { amiss, Contract } from '../../support/contract.ts';
import { openIn, type ApiDescription } from '../../support/openapi.ts';
import { startTestService, type ServiceHere } from '../../support/service.ts';
import { listen } from '../../support/sse.ts';
import { until } from '../../support/until.ts';
import type { Townsperson } from '../../support/person.ts';
import {
  call,
  charterNow,
  dataOf,
  done,
  positionOf,
  showing,
  type CallOptions,
  type Reply,
} from '../../support/requests.ts';
import { join, QUICK_RULES, TestTown, townsperson } from '../../support/town.ts';
import { openTownWithYard, type TownWithYard } from '../../support/town-builders.ts';
import { TOURS } from '../../tours/index.ts';

const EMERGENCY = {
  conveners: ['steward'],
  notice: {},
  voting: { minutes: 1 },
  decision: { quorum: { n: 1, d: 2 }, threshold: { n: 2, d: 3, strict: false }, floor: { n: 0, d: 1 } },
  presence: { n: 1, d: 3 },
  effect: { hours: 1 },
  every: {},
};
const SIMULATED = { argv: ['--clock', 'simulated'] };

let service: ServiceHere;
let forming: ServiceHere;
let paper: ServiceHere;
let small: ServiceHere;
let yard: TownWithYard;
let contract: Contract;
let stop: () => void;
let operator: string;
let town: TestTown;
let member: Townsperson;

beforeAll(async () => {
  [service, forming, paper, small] = await Promise.all([
    startTestService(SIMULATED),
    startTestService(SIMULATED),
    startTestService(SIMULATED),
    startTestService(SIMULATED),
  ]);
  contract = new Contract((await (await fetch(`${service.url}/openapi.json`)).json()) as ApiDescription);
  stop = contract.listenIn();
  // Today: the town's representatives are appointed by the calendar of the test.
  operator = await service.operatorToken();
  await done(service.url, 'POST', '/clock', { token: operator, body: { to: instantOf(Date.now()) } });
  operator = await service.operatorToken();
});

afterAll(async () => {
  stop?.();
  await Promise.all([service?.close(), forming?.close(), paper?.close(), small?.close(), yard?.close()]);
});

const now = (): number => service.service.stores.clock.now();
const pass = (seconds: number) =>
  done(service.url, 'POST', '/clock', { token: operator, body: { to: instantOf(now() + seconds * 1000) } });
const does = (who: Townsperson, method: string, path: string, body?: unknown, rest: CallOptions = {}): Promise<Reply> =>
  done(service.url, method, path, { token: who.token, ...(body === undefined ? {} : { body }), ...rest });
async function viewsCaughtUp(): Promise<void> {
  const { views, log } = service.service.stores;
  await Promise.all(allViews.map((view) => views.read(view, { waitFor: log.head().position })));
}
async function sees(who: Townsperson, path: string, ...after: readonly Reply[]): Promise<Reply> {
  await viewsCaughtUp();
  return does(who, 'GET', after.length > 0 ? showing(path, after) : path);
}
/** Without a token. */
const everybodySees = async (...paths: readonly string[]): Promise<void> => {
  await viewsCaughtUp();
  for (const path of paths) expect([path, (await fetch(service.url + path)).status]).toEqual([path, 200]);
};
const seesAll = async (who: Townsperson, paths: readonly string[], ...after: readonly Reply[]): Promise<void> => {
  for (const path of paths) await sees(who, path, ...after);
};
const refused = async (name: string, replying: Promise<Reply>): Promise<Reply> => {
  const reply = await replying;
  expect(reply.body['name']).toBe(name);
  return reply;
};
/** Bodies that are refused, by the name of what refuses them. */
const mistakes = async (
  who: Townsperson,
  method: string,
  path: string,
  bodies: Readonly<Record<string, object>>,
): Promise<void> => {
  for (const [name, body] of Object.entries(bodies)) await refused(name, tries(who, method, path, body));
};
const tries = (who: Townsperson, method: string, path: string, body?: unknown): Promise<Reply> =>
  call(service.url, method, path, { token: who.token, ...(body === undefined ? {} : { body }) });
const id = (reply: Reply): string => reply.body['id'] as string;
/** What was found since it was last asked. */
const told = (): string[] => {
  const found = [...contract.faults];
  contract.faults.clear();
  return found;
};

describe('a community that is forming', () => {
  const at = (method: string, path: string, token?: string, body?: unknown) =>
    call(forming.url, method, path, { token, ...(body === undefined ? {} : { body }) });

  test('offers a seat again, and comes into force', async () => {
    await refused('NotFound', at('GET', '/community'));
    const token = await forming.founderToken();
    const founding = {
      name: 'Rivermouth',
      timeZone: 'Europe/Lisbon',
      language: 'en',
      charterText: 'Ours.',
      founderName: 'Zara',
      founders: 3,
    };
    const wrong = { reading: { days: 91 } };
    await refused('PersonRequired', at('POST', '/community', await forming.operatorToken(), founding));
    await refused('InvalidRules', at('POST', '/community', token, { ...founding, rules: wrong }));
    await refused('NotLinked', at('POST', '/charter/acceptance', token, {}));
    const founded = await at('POST', '/community', token, { ...founding, rules: { invitation: { minutes: 2 } } });
    await refused('CommunityAlreadyFounded', at('POST', '/community', token, founding));
    const invitations = founded.body['invitations'] as { invitation: string; code: string }[];
    await refused(
      'SeatStillOffered',
      at('POST', `/community/founder-invitations/${invitations[0]?.invitation}/replacement`, token),
    );
    await refused('CommunityNotInForce', at('POST', '/invitations', token));
    await refused('CommunityNotInForce', at('POST', '/parties', token, { kind: 'carrier', name: 'Cart' }));
    // The founder is linked by the time of the answer, and after its position.
    const page = await at('GET', `/my-page?waitFor=${forming.service.stores.log.head().position}`, token);
    expect(page.body).toMatchObject({ waiting: { charter: { charterText: 'Ours.' } } });
    await done(forming.url, 'POST', '/clock', {
      token: await forming.operatorToken(),
      body: { to: '2000-01-01T00:03:00Z' },
    });
    const joined: Townsperson[] = [];
    for (const { invitation, code } of invitations) {
      await refused(
        'InvitationExpired',
        at('POST', `/invitations/${invitation}/acceptance`, undefined, { code, name: 'Oren' }),
      );
      const replaced = await at('POST', `/community/founder-invitations/${invitation}/replacement`, token);
      const [anew] = replaced.body['invitations'] as [{ invitation: string; code: string }];
      joined.push(await join(forming.url, anew, 'Oren'));
    }
    await refused(
      'FirstFounderOnly',
      at('POST', `/community/founder-invitations/${randomUUID()}/replacement`, joined[0]?.token),
    );
    for (const founder of [{ token }, ...joined])
      expect((await at('POST', '/charter/acceptance', founder.token)).status).toBe(200);
    await refused('CharterAlreadyAccepted', at('POST', '/charter/acceptance', token));
    await refused(
      'CommunityInForceAlready',
      at('POST', `/community/founder-invitations/${randomUUID()}/replacement`, token),
    );
    expect(told()).toEqual([]);
  });
});

describe('a community in force', () => {
  test('has people and parties', async () => {
    town = await TestTown.found(service, { ...QUICK_RULES, emergency: EMERGENCY });
    member = await town.member('Mira', ['keeper']);
    const { zara, url } = town;
    const invited = await does(zara, 'POST', '/invitations');
    const applicant = await join(url, (await does(zara, 'POST', '/invitations')).body as never, 'Ada');
    await sees(zara, '/invitations', invited);
    await sees(applicant, '/invitations', invited);
    await sees(zara, '/my-page', invited);
    const reading = (code: unknown) => call(url, 'POST', `/invitations/${id(invited)}/reading`, { body: { code } });
    expect((await reading(invited.body['code'])).body).toMatchObject({
      invitedBy: 'Zara',
      purpose: 'member',
      party: null,
    });
    await refused('InvitationNotValid', reading('a guess'));
    await does(zara, 'DELETE', `/invitations/${id(invited)}`);
    await refused(
      'InvitationRevoked',
      call(url, 'POST', `/invitations/${id(invited)}/acceptance`, {
        body: { code: invited.body['code'], name: 'Late' },
      }),
    );
    const party = await town.party('external', 'Chipworks');
    const away = await town.representative(party, 'Vern');
    await refused(
      'RoleNeedsDecision',
      tries(zara, 'POST', `/members/${applicant.id}/admission`, { roles: ['steward'] }),
    );
    await mistakes(zara, 'POST', `/parties/${party}/invitations`, {
      InvalidTerm: { scope: ['requests'], until: instantOf(now()) },
    });
    const admitted = await does(zara, 'POST', `/members/${applicant.id}/admission`, { roles: ['keeper'] });
    await refused('NotAnApplicant', tries(zara, 'POST', `/members/${applicant.id}/admission`, {}));
    await seesAll(
      zara,
      [
        '/members',
        '/members?status=member&limit=2',
        `/members/${member.id}`,
        '/parties?kind=external',
        `/parties/${party}`,
      ],
      admitted,
    );
    await everybodySees('/parties', `/parties/${party}`, '/community', `/community?asOf=${positionOf(admitted)}`);
    await sees(away, '/members');
    await does(zara, 'DELETE', `/parties/${party}/representatives/${away.id}`);
    await refused('NotRepresented', tries(zara, 'DELETE', `/parties/${party}/representatives/${away.id}`));
    const affiliate = await town.party('external', 'Chipyard');
    await mistakes(member, 'POST', `/parties/${party}/affiliates`, { StewardRequired: { affiliate } });
    await mistakes(zara, 'POST', `/parties/${party}/affiliates`, {
      OwnAffiliate: { affiliate: party },
      PartyNotRegistered: { affiliate: randomUUID() },
    });
    await does(zara, 'POST', `/parties/${party}/affiliates`, { affiliate });
    await mistakes(zara, 'POST', `/parties/${party}/affiliates`, { AffiliatedAlready: { affiliate } });
    await does(zara, 'DELETE', `/parties/${party}/affiliates/${affiliate}`);
    await refused('NotAffiliated', tries(zara, 'DELETE', `/parties/${party}/affiliates/${affiliate}`));
    await does(zara, 'PUT', `/parties/${party}/name`, { name: 'Chipworks Ltd' });
    await mistakes(zara, 'PUT', `/parties/${party}/name`, { NameUnchanged: { name: 'Chipworks Ltd' } });
    const mistaken = await town.party('external', 'Chipwroks');
    await does(zara, 'POST', `/parties/${mistaken}/retirement`);
    await refused('PartyRetired', tries(zara, 'POST', `/parties/${mistaken}/retirement`));
    await does(member, 'PUT', `/persons/${member.id}/name`, { name: 'Mira Lind' });
    await mistakes(zara, 'PUT', `/persons/${member.id}/name`, { NotYourName: { name: 'Myra' } });
    await does(member, 'POST', '/tokens', { person: member.id });
    await done(url, 'POST', '/tokens', { token: operator, body: { person: member.id } });
    const browser = await does(member, 'POST', '/sign-ins', { person: member.id, device: 'Firefox on Android' });
    await refused('NotOnesSignIn', tries(member, 'POST', '/sign-ins', { person: zara.id }));
    const { signIn } = dataOf(browser) as { signIn: string };
    expect((await does(member, 'GET', '/sign-ins')).body).toMatchObject([{ signIn, device: 'Firefox on Android' }]);
    await does(member, 'DELETE', `/sign-ins/${signIn}`);
    await refused('NotSignedIn', tries(member, 'DELETE', `/sign-ins/${signIn}`));
    await refused('NotOwnToken', tries(member, 'POST', '/tokens', { person: zara.id }));
    await refused('PersonNotLinked', call(url, 'POST', '/tokens', { token: operator, body: { person: randomUUID() } }));
    expect(told()).toEqual([]);
  });

  test('meets, and decides in an emergency', async () => {
    const { zara, oren, iva } = town;
    const spring = { title: 'Spring', place: 'Main hall', items: [{ words: 'Who brings soup?' }] };
    await mistakes(member, 'POST', '/sessions', { MayNotConvene: spring });
    await mistakes(zara, 'POST', '/sessions', {
      NoticeTooShort: { ...spring, beginsAt: '2001-01-01T00:00:00Z' },
      InvalidSessionTime: { ...spring, endsAt: '2001-01-01T00:00:00Z' },
      NoSuchProposal: { ...spring, proposals: [randomUUID()] },
      NothingToDecide: { ...spring, kind: 'emergency' },
    });
    const off = `/sessions/${id(await does(zara, 'POST', '/sessions', spring))}`;
    await does(zara, 'PUT', `${off}/agenda`, { items: [{ words: 'Soup, and who brings it' }] });
    await refused(
      'AgendaUnchanged',
      tries(zara, 'PUT', `${off}/agenda`, { items: [{ words: 'Soup, and who brings it' }] }),
    );
    await does(zara, 'POST', `${off}/cancellation`, { reason: 'It rains.' });
    await refused('NoSuchSession', tries(zara, 'POST', `${off}/opening`));
    const measure = { kind: 'mandate-rally', purpose: 'Soup', place: 'The gate', until: instantOf(now() + 86_400_000) };
    const rally = id(await does(oren, 'POST', '/proposals', { title: 'To the gate', prose: 'Now.', measure }));
    await mistakes(oren, 'POST', '/proposals', {
      NothingToRatify: { title: 'Yes', prose: 'Yes.', measure: { kind: 'ratify-emergency', decision: rally } },
    });
    await does(oren, 'POST', `/proposals/${rally}/submission`);
    await mistakes(zara, 'POST', '/sessions', { WrongPhase: { ...spring, kind: 'emergency', proposals: [rally] } });
    await does(zara, 'POST', `/proposals/${rally}/admission`);
    const session = `/sessions/${id(await does(zara, 'POST', '/sessions', { ...spring, kind: 'emergency', proposals: [rally] }))}`;
    await refused('SessionNotOpen', tries(zara, 'POST', `${session}/votes`, { proposal: rally }));
    await does(zara, 'POST', `${session}/opening`);
    await refused('SessionIsOpen', tries(zara, 'POST', `${session}/opening`));
    for (const one of [zara, oren, iva]) await does(one, 'PUT', `${session}/presence`);
    await refused('PresentAlready', tries(iva, 'PUT', `${session}/presence`));
    await refused('NotPresent', tries(member, 'DELETE', `${session}/presence`));
    await does(zara, 'POST', `${session}/votes`, { proposal: rally });
    await town.until(`/proposals/${rally}`, undefined, ({ state }) => state === 'voting');
    for (const one of [zara, oren, iva]) await does(one, 'PUT', `/proposals/${rally}/ballot`, { choice: 'yes' });
    await does(iva, 'DELETE', `${session}/presence`);
    await does(zara, 'POST', `${session}/notes`, { item: 2, note: 'Oren brings it.' });
    await refused('NoSuchItem', tries(zara, 'POST', `${session}/notes`, { item: 3, note: 'Nobody does.' }));
    const closed = await does(zara, 'POST', `${session}/close`);
    await pass(60);
    await town.until(`/proposals/${rally}`, undefined, ({ state }) => state === 'enacted');
    await seesAll(iva, [session, `${session}/agenda`, `${session}/minutes`, `${session}/calendar`], closed);
    await everybodySees(
      '/sessions',
      '/sessions?state=closed&kind=emergency&limit=1',
      `${session}/minutes`,
      '/rallies',
      '/calendar',
      '/emergency-decisions?ratified=false',
    );
    await refused('NotFound', tries(iva, 'GET', `${off}/minutes`));
    expect(told()).toEqual([]);
  });

  test('refuses applicants, suspends members, lets them leave, and hears appeals', async () => {
    const { zara, oren, iva, url } = town;
    const applicant = await join(url, (await does(zara, 'POST', '/invitations')).body as never, 'Rudo');
    const [own, path] = ['/membership', `/members/${applicant.id}`];
    const decision = { reasons: 'Nobody knows him.' };
    await refused('StewardRequired', tries(member, 'POST', `${path}/refusal`, decision));
    await does(zara, 'POST', `${path}/refusal`, decision);
    await refused('NotAnApplicant', tries(zara, 'POST', `${path}/refusal`, decision));
    await refused('AppliedTooEarly', tries(applicant, 'POST', `${own}/application`));
    await does(applicant, 'POST', `${own}/appeal`, { statement: 'I do.' });
    await refused('RefusedBefore', tries(zara, 'POST', `${path}/refusal`, decision));
    await refused('AlreadyMember', tries(applicant, 'POST', `${own}/application`));
    await refused('NotAMember', tries(applicant, 'POST', `${own}/resignation`));
    await does(oren, 'POST', `${path}/admission`, {});
    const charge = { ground: 'disruption', reasons: 'Shouted.' };
    await refused('StewardRequired', tries(member, 'POST', `${path}/suspension`, charge));
    await refused('RecalledByVoteOnly', tries(zara, 'POST', `/members/${oren.id}/suspension`, charge));
    await refused(
      'SuspensionLimit',
      tries(zara, 'POST', `${path}/suspension`, { ...charge, until: instantOf(now() + 31 * 86_400_000) }),
    );
    await refused('NoSuspensionMoved', tries(zara, 'POST', `${path}/suspension/confirmation`, { motion: 1 }));
    const moved = await does(zara, 'POST', `${path}/suspension`, charge);
    await refused('NotFound', tries(member, 'GET', `${path}/suspension`));
    expect((await sees(iva, '/my-page', moved)).body).toMatchObject({
      waiting: { suspensions: [{ person: applicant.id, state: 'moved', motion: positionOf(moved) }] },
    });
    const confirmed = { motion: positionOf(moved) };
    await refused('AnotherSteward', tries(zara, 'POST', `${path}/suspension/confirmation`, confirmed));
    const suspended = await does(oren, 'POST', `${path}/suspension/confirmation`, confirmed);
    await refused('SuspendedAlready', tries(zara, 'POST', `${path}/suspension`, charge));
    await sees(applicant, `${path}/suspension`, suspended);
    await sees(applicant, '/my-page', suspended);
    await does(applicant, 'POST', `${own}/appeal`, { statement: 'It was loud.' });
    await refused('AppealedBefore', tries(applicant, 'POST', `${own}/appeal`, { statement: 'Very.' }));
    // No arbiter is there, and of the stewards one has no part in it.
    await town.until(`${path}/suspension`, iva.token, ({ lot }) => lot !== null);
    await refused('NoStriking', tries(oren, 'POST', `${path}/striking/confirmation`));
    await does(zara, 'POST', `${path}/striking`, { because: 'moved-away' });
    await refused('AnotherSteward', tries(zara, 'POST', `${path}/striking/confirmation`));
    const struck = await does(oren, 'POST', `${path}/striking/confirmation`);
    await refused('StrikingUnderWay', tries(zara, 'POST', `${path}/striking`, { because: 'died' }));
    await seesAll(applicant, ['/my-page', path], struck);
    await does(applicant, 'DELETE', `${path}/striking`);
    const opinion = { finding: 'upheld', reasons: 'Not so loud.' };
    await refused('NotAJudge', tries(oren, 'POST', `${path}/suspension/opinions`, opinion));
    const judged = await does(iva, 'POST', `${path}/suspension/opinions`, opinion);
    await refused('NothingToAppeal', tries(iva, 'POST', `${path}/suspension/opinions`, opinion));
    await sees(member, `${path}/suspension`, judged);
    await refused('NotTheirSuspension', tries(iva, 'DELETE', `${path}/suspension`));
    await does(oren, 'DELETE', `${path}/suspension`);
    await refused('NotSuspended', tries(oren, 'DELETE', `${path}/suspension`));
    await town.addsMaterial('reeds');
    const kept = await town.ownLot('reeds', applicant);
    const admitted = `/proposals/${id(await does(applicant, 'POST', '/proposals', { title: 'Benches', prose: 'Along the quay.', measure: { kind: 'resolution' } }))}`;
    await does(applicant, 'POST', `${admitted}/submission`);
    await does(zara, 'POST', `${admitted}/admission`);
    await refused('ProposerIsMember', tries(oren, 'POST', `${admitted}/takeover`));
    const gone = await does(applicant, 'POST', `${own}/resignation`);
    await sees(member, '/my-page', gone);
    await does(oren, 'POST', `${admitted}/takeover`);
    await town.until(`/lots/${kept}`, zara.token, ({ inTrustFor }) => inTrustFor === applicant.id);
    await refused('NotYourLot', tries(zara, 'POST', `/lots/${kept}/relinquishment`));
    await does(applicant, 'POST', `/lots/${kept}/relinquishment`);
    await sees(zara, `${path}`, gone);
    await sees(zara, '/members?status=left', gone);
    await does(applicant, 'POST', `${own}/application`);
    expect(told()).toEqual([]);
  });

  test('relinks people who have lost their identity', async () => {
    const { zara, oren, iva, url } = town;
    const lost = await join(url, (await does(zara, 'POST', '/invitations')).body as never, 'Lost');
    const path = `/persons/${lost.id}/relinking`;
    await refused('StewardRequired', tries(member, 'POST', path));
    await refused('PersonNotLinked', tries(zara, 'POST', `/persons/${randomUUID()}/relinking`));
    const moved = await does(zara, 'POST', path);
    await refused('RelinkingNotValid', call(url, 'POST', `${path}/claim`, { body: { code: 'x'.repeat(43) } }));
    const claimed = await done(url, 'POST', `${path}/claim`, { body: { code: moved.body['code'] } });
    await refused('AlreadyLinked', call(url, 'POST', `${path}/claim`, { body: { code: moved.body['code'] } }));
    await refused('AnotherSteward', tries(zara, 'POST', `${path}/confirmation`, { identity: claimed.body['person'] }));
    await refused('NoRelinking', tries(oren, 'POST', `${path}/confirmation`, { identity: randomUUID() }));
    const confirmed = await does(oren, 'POST', `${path}/confirmation`, { identity: claimed.body['person'] });
    await refused('RelinkingUnderWay', tries(zara, 'POST', path));
    await seesAll(iva, ['/relinkings', '/relinkings?limit=1'], confirmed);
    await seesAll(lost, ['/disclosures', '/disclosures?matter=relinking&limit=1'], confirmed);
    await seesAll(lost, ['/relinkings', '/my-page'], confirmed);
    await does(lost, 'DELETE', path);
    await refused('NoRelinking', tries(lost, 'DELETE', path));
    expect(told()).toEqual([]);
  });

  test('holds material, and passes it on', async () => {
    const { zara, oren } = town;
    await town.addsMaterial('pet-flakes');
    const party = await town.party('external', 'Plaza');
    const buyer = await town.representative(party, 'Bo');
    const lots = await Promise.all([1, 2, 3].map(() => town.ownLot('pet-flakes', member)));
    const [lot, second, third] = lots as [string, string, string];
    const [mira, kilo] = [member.id, { amount: '1', unit: 'KGM' }];
    const intake = {
      material: 'pet-flakes',
      quantity: kilo,
      method: 'weighed',
      owner: mira,
      custodian: mira,
      location: 'yard',
      provenance: 'found',
      model: 'segregated',
    };
    await mistakes(member, 'POST', '/lots', {
      NotInTheCatalogue: { ...intake, material: 'ambergris' },
      CannotHold: { ...intake, owner: randomUUID() },
      NothingThere: { ...intake, quantity: { ...kilo, amount: '0' } },
      PiecesAreWhole: { ...intake, quantity: { amount: '1.5', unit: 'H87' }, method: 'counted' },
      MethodDoesNotFit: { ...intake, method: 'counted' },
    });
    await refused('MayNotTakeIn', tries(buyer, 'POST', '/lots', intake));
    const offer = (to: string, more: object = {}) => ({ to, passes: 'ownership-and-custody', ...more });
    await mistakes(member, 'POST', `/lots/${lot}/offers`, {
      CannotHold: offer(randomUUID()),
      OfferedToItsHolder: offer(member.id),
      NoSuchRequest: offer(party, { request: randomUUID() }),
      OfferEndsInThePast: offer(party, { expiresAt: instantOf(now()) }),
    });
    for (const answer of ['refusal', 'withdrawal', 'acceptance'] as const) {
      const offered = await does(
        member,
        'POST',
        `/lots/${lot}/offers`,
        offer(oren.id, { expiresAt: instantOf(now() + 60_000) }),
      );
      await refused('AlreadyOffered', tries(member, 'POST', `/lots/${lot}/offers`, offer(zara.id)));
      await sees(oren, '/my-page', offered);
      await refused('NotTheRecipient', tries(zara, 'POST', `/lots/${lot}/offers/${id(offered)}/acceptance`, {}));
      await refused('OwnOffer', tries(member, 'POST', `/lots/${lot}/offers/${id(offered)}/confirmation`));
      await does(zara, 'POST', `/lots/${lot}/offers/${id(offered)}/confirmation`);
      await refused('ConfirmedAlready', tries(zara, 'POST', `/lots/${lot}/offers/${id(offered)}/confirmation`));
      const who = answer === 'withdrawal' ? member : oren;
      const settled = await does(
        who,
        'POST',
        `/lots/${lot}/offers/${id(offered)}/${answer}`,
        answer === 'acceptance' ? { location: 'barn' } : {},
      );
      await sees(zara, `/transfers/${id(offered)}`, settled);
    }
    const asked = await does(buyer, 'POST', '/requests', { party, lot: second, purpose: 'bottles' });
    await sees(member, '/my-page', asked);
    await sees(member, `/lots/${second}`, asked);
    await does(member, 'POST', `/requests/${id(asked)}/refusal`);
    await refused('RequestSettled', tries(member, 'POST', `/requests/${id(asked)}/refusal`));
    const again = await does(buyer, 'POST', '/requests', { party, lot: second, purpose: 'bottles' });
    await does(buyer, 'POST', `/requests/${id(again)}/withdrawal`);
    const met = await does(buyer, 'POST', '/requests', { party, lot: third, purpose: 'bottles' });
    const answering = await does(member, 'POST', `/lots/${third}/offers`, offer(party, { request: id(met) }));
    await refused('RequestBeingAnswered', tries(member, 'POST', `/requests/${id(met)}/refusal`));
    await refused('NotTheCustodian', tries(oren, 'POST', `/lots/${third}/offers/${id(answering)}/withdrawal`));
    await mistakes(member, 'POST', `/lots/${second}/offers`, {
      RequestIsForAnother: offer(party, { request: id(met) }),
      RequestSettled: offer(party, { request: id(asked) }),
    });
    const passed = await does(buyer, 'POST', `/lots/${third}/offers/${id(answering)}/acceptance`, {});
    await seesAll(
      zara,
      ['/materials', '/materials/pet-flakes', '/lots?material=pet-flakes', `/lots/${third}`, '/transfers?limit=1'],
      passed,
    );
    await seesAll(
      zara,
      ['/requests?limit=2', `/requests/${id(met)}`, '/flows', '/deadlines', '/balances', `/balances?owner=${oren.id}`],
      passed,
    );
    await sees(member, `/transfers?from=${member.id}&state=accepted`);
    await sees(buyer, `/requests?party=${party}`);
    expect(told()).toEqual([]);
  });

  test('decides, and enforces what it has decided', async () => {
    const { zara, oren, iva } = town;
    const party = await town.party('external', 'Mall');
    const buyer = await town.representative(party, 'Una');
    const lot = await town.ownLot('pet-flakes', member);
    const offered = await does(member, 'POST', `/lots/${lot}/offers`, { to: party, passes: 'custody' });
    const quotas = [{ party, quantity: { amount: '1', unit: 'GRM' }, window: { hours: 1 } }];
    const clauses = [
      { kind: 'untouchable', id: 'all', materials: 'all', parties: 'all-external', exceptions: [], quotas },
    ];
    const weekly = { kind: 'reporting', id: 'weekly', materials: 'all', report: 'what there is', every: { days: 7 } };
    const draft = {
      title: 'No mall',
      prose: 'None.',
      measure: { kind: 'adopt-protocol', protocol: 'no-mall', clauses: [...clauses, weekly] },
    };
    const dropped = await does(oren, 'POST', '/proposals', draft);
    const everyKind = [
      {
        kind: 'untouchable',
        id: 'none',
        materials: ['pet-flakes'],
        parties: [party],
        carriers: [party],
        mandates: [{ party, protocol: 'no-mall' }],
      },
      { kind: 'certified-keeper', id: 'hands', materials: 'all', roles: ['keeper'], exceptions: [party] },
      { kind: 'two-person', id: 'two', materials: ['pet-flakes'], second: 'keeper' },
      { ...weekly, closes: true, exceptions: [party] },
      {
        kind: 'barrier-response',
        id: 'enough',
        materials: 'all',
        closes: { attempts: 3, within: { days: 1 }, lasting: { days: 7 } },
        hands: ['keeper'],
      },
      {
        kind: 'allocation',
        id: 'harvest',
        materials: ['pet-flakes'],
        days: 30,
        shares: [
          { to: party, share: { n: 1, d: 3 } },
          { to: 'repairs', share: { n: 1, d: 2 } },
        ],
      },
      { kind: 'dwell', id: 'moves-on', materials: ['pet-flakes'], longest: { days: 30 }, exceptions: [party] },
    ];
    await does(oren, 'POST', '/proposals', { ...draft, measure: { ...draft.measure, clauses: everyKind } });
    for (const unknown of [
      { ...everyKind[0], kind: 'dwell' },
      { ...everyKind[3], every: {} },
      { kind: 'barrier-response', id: 'nothing', materials: 'all' },
      { ...everyKind[1], roles: [] },
      { ...everyKind[2], roles: ['keeper'] },
      'two-person',
      null,
    ]) {
      await refused(
        'MalformedRequest',
        tries(oren, 'POST', '/proposals', { ...draft, measure: { ...draft.measure, clauses: [unknown] } }),
      );
    }
    const measured = (measure: object) => ({ ...draft, measure });
    await mistakes(oren, 'POST', '/proposals', {
      ProtocolNotInForce: measured({ kind: 'repeal-protocol', protocol: 'never-was' }),
      InvalidRules: measured({ kind: 'change-rules', rules: { reading: { days: 365 } } }),
      RulesUnchanged: measured({ kind: 'change-rules', rules: {} }),
      SunsetTooEarly: measured({
        kind: 'adopt-protocol',
        protocol: 'too-short',
        clauses: [],
        until: '2001-01-01T00:00:00Z',
      }),
    });
    await refused(
      'ClauseIdTwice',
      tries(oren, 'POST', '/proposals', { ...draft, measure: { ...draft.measure, clauses: [...clauses, ...clauses] } }),
    );
    await refused(
      'PartyNotRegistered',
      tries(oren, 'POST', '/proposals', {
        ...draft,
        measure: { ...draft.measure, clauses: [{ ...clauses[0], parties: [randomUUID()] }] },
      }),
    );
    await refused('MembersOnly', tries(buyer, 'POST', '/proposals', draft));
    await sees(oren, `/proposals/${id(dropped)}`, dropped);
    await does(oren, 'POST', `/proposals/${id(dropped)}/submission`);
    await mistakes(zara, 'POST', `/proposals/${id(dropped)}/withdrawal`, { NotTheProposer: {} });
    await refused('StewardRequired', tries(member, 'POST', `/proposals/${id(dropped)}/admission`));
    await refused('OwnProposal', tries(oren, 'POST', `/proposals/${id(dropped)}/admission`));
    await sees(iva, '/my-page', dropped);
    await mistakes(zara, 'POST', `/proposals/${id(dropped)}/revisions`, { NotTheProposer: draft });
    await mistakes(oren, 'POST', `/proposals/${id(dropped)}/revisions`, { TextUnchanged: draft });
    await does(oren, 'POST', `/proposals/${id(dropped)}/revisions`, { ...draft, title: 'Otherwise' });
    await refused('TextChanged', tries(zara, 'POST', `/proposals/${id(dropped)}/admission`));
    await does(zara, 'POST', `/proposals/${id(dropped)}/admission`, { textRevision: 2 });
    await mistakes(oren, 'POST', `/proposals/${id(dropped)}/revisions`, {
      AnotherMatter: { ...draft, measure: { kind: 'resolution' } },
    });
    await does(oren, 'POST', `/proposals/${id(dropped)}/revisions`, { ...draft, title: 'Once more' });
    await seesAll(
      oren,
      ['/revisions', '/revisions/1', '/diff?from=1&to=3'].map((path) => `/proposals/${id(dropped)}${path}`),
    );
    await refused('NotFound', tries(oren, 'GET', `/proposals/${id(dropped)}/diff?from=1&to=9`));
    await refused('NotFound', call(service.url, 'GET', `/proposals/${id(dropped)}/revisions/1`, {}));
    const inYears = instantOf(now() + 500 * 86_400_000);
    await mistakes(zara, 'POST', `/proposals/${id(dropped)}/freeze`, {
      ReadingTooShort: { textRevision: 3, opensAt: '2000-01-01T00:00:00Z' },
      VotingTooShort: { textRevision: 3, closesAt: instantOf(now()) },
      VotingTooFar: { textRevision: 3, closesAt: inYears },
    });
    await does(oren, 'POST', `/proposals/${id(dropped)}/withdrawal`);
    const contested = `/proposals/${id(await does(oren, 'POST', '/proposals', measured({ kind: 'resolution' })))}`;
    await does(oren, 'POST', `${contested}/submission`);
    await mistakes(member, 'POST', `${contested}/inadmissibility`, { StewardRequired: { reason: 'No.' } });
    await refused('NoSponsorship', tries(member, 'DELETE', `${contested}/sponsorship`));
    const backed = await does(member, 'PUT', `${contested}/sponsorship`);
    await sees(oren, `${contested}/sponsors`, backed);
    await refused('MembersOnly', tries(buyer, 'GET', `${contested}/sponsors`));
    await refused('SponsoredAlready', tries(member, 'PUT', `${contested}/sponsorship`));
    await refused('OwnProposal', tries(oren, 'PUT', `${contested}/sponsorship`));
    await does(member, 'DELETE', `${contested}/sponsorship`);
    await sees(iva, contested, await does(zara, 'POST', `${contested}/inadmissibility`, { reason: 'No.' }));
    await refused('WrongPhase', tries(zara, 'POST', `${contested}/admission`));
    for (const backer of [member, iva]) await does(backer, 'PUT', `${contested}/sponsorship`);
    await town.until(contested, undefined, ({ state }) => state === 'deliberation');
    await refused('MembersOnly', tries(buyer, 'POST', `${contested}/comments`, { text: 'Ours.' }));
    const said = await does(member, 'POST', `${contested}/comments`, { text: 'Why not?' });
    const comment = `${contested}/comments/${id(said)}`;
    await refused(
      'NoSuchComment',
      tries(iva, 'POST', `${contested}/comments`, { text: 'Because.', replyTo: randomUUID() }),
    );
    await does(iva, 'POST', `${contested}/comments`, { text: 'Because.', replyTo: id(said) });
    await does(member, 'PUT', comment, { text: 'Why not, indeed?' });
    await refused('NotTheAuthor', tries(iva, 'PUT', comment, { text: 'Mine.' }));
    await refused('NotImpartial', tries(oren, 'POST', `${comment}/hiding`, { reason: 'Mine.' }));
    await refused('CommentNotHidden', tries(member, 'POST', `${comment}/appeal`, { statement: 'Please.' }));
    await does(zara, 'POST', `${comment}/hiding`, { reason: 'Twice.' });
    const appealed = await does(member, 'POST', `${comment}/appeal`, { statement: 'Please.' });
    await seesAll(zara, [`${contested}/comments`, comment], appealed);
    expect((await sees(iva, '/my-page', appealed)).body).toMatchObject({
      waiting: { appeals: [{ comment: id(said) }] },
    });
    await refused('NotImpartial', tries(zara, 'POST', `${comment}/appeal-decision`, { restore: true, reason: 'Yes.' }));
    await does(iva, 'POST', `${comment}/appeal-decision`, { restore: true, reason: 'Yes.' });
    await refused('RestoredOnAppeal', tries(zara, 'POST', `${comment}/hiding`, { reason: 'Again.' }));
    await everybodySees(`${contested}/comments?limit=1`, comment);
    await does(member, 'DELETE', comment);
    const amended = { against: 1, title: 'No mall at all', prose: 'None.', measure: { kind: 'resolution' } };
    const amend = async (): Promise<string> =>
      `${contested}/amendments/${id(await does(iva, 'POST', `${contested}/amendments`, amended))}`;
    await mistakes(oren, 'POST', `${contested}/amendments`, { OwnProposal: amended });
    await mistakes(iva, 'POST', `${contested}/amendments`, {
      AmendmentOutdated: { ...amended, against: 2 },
      TextUnchanged: { ...amended, title: draft.title },
    });
    await does(iva, 'DELETE', await amend());
    const [better, worse] = [await amend(), await amend()];
    await refused('NotTheAmender', tries(member, 'DELETE', worse));
    await refused('NotTheProposer', tries(iva, 'POST', `${better}/acceptance`));
    const settled = await does(oren, 'POST', `${worse}/rejection`, { reason: 'No.' });
    await refused('AmendmentSettled', tries(iva, 'DELETE', worse));
    expect((await sees(oren, '/my-page', settled)).body).toMatchObject({
      waiting: { amendments: [{ title: amended.title }] },
    });
    await seesAll(
      oren,
      [`${contested}/amendments`, better, `${contested}/revisions`],
      await does(oren, 'POST', `${better}/acceptance`),
    );
    await refused('AmendmentOutdated', tries(oren, 'POST', `${better}/acceptance`));
    await refused('NoSuchAmendment', tries(oren, 'POST', `${contested}/amendments/${randomUUID()}/acceptance`));
    await refused('CommentIsWithdrawn', tries(member, 'DELETE', comment));
    const words = await does(oren, 'POST', '/proposals', measured({ kind: 'resolution' }));
    await does(oren, 'POST', `/proposals/${id(words)}/submission`);
    await does(zara, 'POST', `/proposals/${id(words)}/admission`);
    await mistakes(oren, 'POST', `/proposals/${id(words)}/rebase`, {
      NoRebaseNeeded: measured({ kind: 'resolution' }),
    });
    await does(zara, 'POST', `/proposals/${id(words)}/freeze`, {});
    const yard = { person: member.id, role: 'auditor' };
    await mistakes(oren, 'POST', '/proposals', {
      NotAMember: measured({ kind: 'grant-role', ...yard, person: randomUUID() }),
      RoleNotHeld: measured({ kind: 'recall-role', ...yard }),
      RoleHeldAlready: measured({ kind: 'grant-role', ...yard, role: 'keeper' }),
    });
    const election = await does(oren, 'POST', '/proposals', measured({ kind: 'grant-role', ...yard, until: inYears }));
    const recall = await does(
      oren,
      'POST',
      '/proposals',
      measured({ kind: 'recall-role', person: zara.id, role: 'steward' }),
    );
    for (const one of [election, recall]) await does(oren, 'POST', `/proposals/${id(one)}/submission`);
    await refused('OwnCase', tries(zara, 'POST', `/proposals/${id(recall)}/admission`));
    await does(iva, 'POST', `/proposals/${id(recall)}/admission`);
    await refused('OwnCase', tries(zara, 'POST', `/proposals/${id(recall)}/freeze`, {}));
    await does(iva, 'POST', `/proposals/${id(election)}/admission`);
    await does(iva, 'POST', `/proposals/${id(election)}/freeze`, {});
    const [proposal, failing] = [
      await town.proposal('no-mall', [...clauses, weekly]),
      await town.proposal('some-mall', []),
    ];
    // Written before the rival is in force, so that it has to be written anew after that.
    const rival = await does(oren, 'POST', '/proposals', draft);
    await does(oren, 'POST', `/proposals/${id(rival)}/submission`);
    await does(zara, 'POST', `/proposals/${id(rival)}/admission`);
    await refused('WrongPhase', tries(zara, 'POST', `/proposals/${proposal}/freeze`, {}));
    await town.until(`/proposals/${proposal}`, undefined, ({ state }) => state === 'voting');
    const cast = await does(zara, 'PUT', `/proposals/${proposal}/ballot`, { choice: 'no' });
    await does(zara, 'PUT', `/proposals/${proposal}/ballot`, { choice: 'yes' });
    await refused('SameChoice', tries(zara, 'PUT', `/proposals/${proposal}/ballot`, { choice: 'yes' }));
    await does(iva, 'PUT', `/proposals/${proposal}/ballot`, { choice: 'abstain' });
    await does(iva, 'DELETE', `/proposals/${proposal}/ballot`);
    for (const voter of [zara, oren, iva])
      for (const one of [words, election]) await does(voter, 'PUT', `/proposals/${id(one)}/ballot`, { choice: 'yes' });
    const late = await town.member('Late');
    await refused('NotOnRoll', tries(late, 'PUT', `/proposals/${proposal}/ballot`, { choice: 'no' }));
    const inName = { headers: { 'biolithic-on-behalf-of': party }, token: buyer.token };
    await refused(
      'VotesInOwnName',
      call(service.url, 'PUT', `/proposals/${proposal}/ballot`, { ...inName, body: { choice: 'no' } }),
    );
    await refused('NoBallot', tries(iva, 'DELETE', `/proposals/${proposal}/ballot`));
    const { body: own } = await sees(zara, `/proposals/${proposal}/ballot`, cast);
    await does(zara, 'GET', `/receipts/${own['position']}`);
    await refused('NotFound', tries(oren, 'GET', `/receipts/${own['position']}`));
    await seesAll(oren, [
      `/proposals/${proposal}/ballot`,
      `/proposals/${proposal}/outlook`,
      `/proposals/${proposal}/outlook?threshold=2/3&quorum=1/2&floor=1/4`,
    ]);
    await refused('MembersOnly', tries(buyer, 'GET', `/proposals/${proposal}/outlook`));
    await refused('InvalidRules', tries(oren, 'GET', `/proposals/${proposal}/outlook?threshold=1/3`));
    await refused('NotCertified', tries(oren, 'GET', `/proposals/${proposal}/recount`));
    await refused('NotFound', tries(oren, 'GET', `/proposals/${randomUUID()}/recount`));
    const previewed = await sees(oren, `/proposals/${proposal}/preview?days=7`);
    expect(previewed.body).toMatchObject({
      protocol: 'no-mall',
      refused: { intake: 0, offer: expect.any(Number) },
      clauses: [{ clause: 'all' }, { clause: 'weekly' }],
    });
    await sees(oren, `/proposals/${proposal}/preview`);
    await refused('MembersOnly', tries(buyer, 'GET', `/proposals/${proposal}/preview`));
    await refused('NothingToPreview', tries(oren, 'GET', `/proposals/${id(words)}/preview?option=none`));
    await refused('MalformedRequest', tries(oren, 'GET', `/proposals/${proposal}/preview?days=367`));
    await refused('NotFound', tries(oren, 'GET', `/proposals/${randomUUID()}/preview`));
    await refused('MembersOnly', tries(buyer, 'GET', `/proposals/${proposal}/recount`));
    await sees(oren, `/proposals/${proposal}/roll-entry`);
    await refused('NotOnRoll', tries(buyer, 'GET', `/proposals/${proposal}/roll-entry`));
    await refused('RollNotSealed', tries(oren, 'GET', `/proposals/${id(rival)}/roll-entry`));
    await refused('NotFound', tries(oren, 'GET', `/proposals/${randomUUID()}/roll-entry`));
    await does(oren, 'PUT', `/proposals/${proposal}/ballot`, { choice: 'yes' });
    await seesAll(iva, [`/proposals/${proposal}`, `/proposals/${proposal}/ballots?limit=1`, '/my-page'], cast);
    await refused('MembersOnly', tries(buyer, 'GET', `/proposals/${proposal}/ballots`));
    await seesAll(oren, [
      `/proposals/${proposal}/tally-over-time?points=3`,
      '/proposals?search=mal&kind=adopt-protocol&decisionClass=ordinary&limit=1',
      '/my-page/calendar',
    ]);
    await seesAll(oren, [`/proposals?proposer=${oren.id}&protocol=no-mall`]);
    await refused('MembersOnly', tries(buyer, 'GET', `/proposals/${proposal}/tally-over-time`));
    await refused('VotingNotOpen', tries(oren, 'GET', `/proposals/${id(rival)}/tally-over-time`));
    await everybodySees('/calendar', '/proposals?search=mall');
    await pass(2);
    await town.until(`/proposals/${proposal}`, undefined, ({ state }) => state === 'enacted');
    await town.until(`/proposals/${failing}`, undefined, ({ outcome }) => outcome === 'NoQuorum');
    await refused('VotingNotOpen', tries(oren, 'GET', `/proposals/${proposal}/outlook`));
    await sees(iva, `/proposals/${proposal}/recount`);
    await sees(zara, `/proposals/${proposal}/recount?threshold=%3E2/3`);
    await sees(zara, `/proposals/${proposal}/ballot`);
    await refused('InvalidRules', tries(oren, 'GET', `/proposals/${proposal}/recount?quorum=3/2`));
    await refused('VotingNotOpen', tries(zara, 'PUT', `/proposals/${proposal}/ballot`, { choice: 'no' }));
    await town.until(`/proposals/${id(words)}`, undefined, ({ state }) => state === 'enacted');
    await town.until(`/proposals/${id(election)}`, undefined, ({ state }) => state === 'enacted');
    await town.until('/roles?role=auditor&limit=5', zara.token, ({ rows }) =>
      (rows as { person: string }[]).some(({ person }) => person === member.id),
    );
    await sees(member, '/my-page');
    await does(member, 'POST', '/roles/auditor/resignation');
    await refused('RoleNotHeld', tries(member, 'POST', '/roles/auditor/resignation'));
    await seesAll(member, ['/roles', `/members/${member.id}`]);
    await everybodySees(
      '/proposals',
      '/proposals?state=enacted',
      '/protocols',
      '/protocols/no-mall',
      '/protocols/no-mall/history',
      '/protocols/no-mall/file',
      '/protocols/no-mall/diff?from=1&to=1',
      '/resolutions',
      `/proposals/${id(words)}`,
    );
    await refused('NeedsRebase', tries(zara, 'POST', `/proposals/${id(rival)}/freeze`, {}));
    await refused(
      'AnotherMatter',
      tries(oren, 'POST', `/proposals/${id(rival)}/rebase`, measured({ kind: 'resolution' })),
    );
    await mistakes(oren, 'POST', `/proposals/${id(rival)}/rebase`, { CharterRevisionRequired: draft });
    await does(oren, 'POST', `/proposals/${id(rival)}/rebase`, {
      ...draft,
      writtenAgainst: await charterNow(service.url),
    });

    const override = { quorum: { n: 0, d: 1 }, threshold: { n: 2, d: 3, strict: false }, floor: { n: 0, d: 1 } };
    const veto = { guardians: 1, grounds: ['unlawful'], window: { seconds: 9 }, override };
    const decided = async (measure: object): Promise<string> => {
      const one = await does(oren, 'POST', '/proposals', {
        ...measured(measure),
        writtenAgainst: await charterNow(service.url),
      });
      await does(oren, 'POST', `/proposals/${id(one)}/submission`);
      await does(zara, 'POST', `/proposals/${id(one)}/admission`);
      const frozen = await does(zara, 'POST', `/proposals/${id(one)}/freeze`, {});
      await town.until(
        `/proposals/${id(one)}?waitFor=${positionOf(frozen)}`,
        undefined,
        ({ state }) => state === 'voting',
      );
      for (const voter of [zara, oren, iva])
        await does(voter, 'PUT', `/proposals/${id(one)}/ballot`, { choice: 'yes' });
      await pass(2);
      return id(one);
    };
    await refused('DelegationOff', tries(iva, 'PUT', '/delegations/all', { to: oren.id }));
    await town.until(
      `/proposals/${await decided({ kind: 'change-rules', rules: { delegation: { allowed: true, topics: ['trade'] } } })}`,
      undefined,
      ({ state }) => state === 'enacted',
    );
    await does(iva, 'PUT', '/delegations/all', { to: oren.id, named: true });
    await does(iva, 'PUT', '/delegations/topic.trade', { to: zara.id });
    await refused('SameDelegation', tries(iva, 'PUT', '/delegations/topic.trade', { to: zara.id }));
    await mistakes(iva, 'PUT', '/delegations/topic.art', { NoSuchTopic: { to: oren.id } });
    await mistakes(iva, 'PUT', '/delegations/all', {
      OwnDelegate: { to: iva.id },
      DelegateNoMember: { to: buyer.id },
    });
    const gone = await does(iva, 'DELETE', '/delegations/topic.trade');
    await refused('NoDelegation', tries(iva, 'DELETE', '/delegations/topic.trade'));
    await seesAll(iva, ['/delegations', '/delegations/named', '/delegates', '/delegates?scope=all'], gone);
    await refused('MembersOnly', tries(buyer, 'GET', '/delegations/named'));
    const carried = await does(oren, 'POST', '/proposals', { ...measured({ kind: 'resolution' }), topic: 'trade' });
    await does(oren, 'POST', `/proposals/${id(carried)}/submission`);
    await does(zara, 'POST', `/proposals/${id(carried)}/admission`);
    await does(zara, 'POST', `/proposals/${id(carried)}/freeze`, {});
    await town.until(`/proposals/${id(carried)}`, undefined, ({ state }) => state === 'voting');
    const spoken = await does(oren, 'PUT', `/proposals/${id(carried)}/ballot`, { choice: 'yes' });
    await seesAll(
      iva,
      [`/proposals/${id(carried)}`, `/proposals/${id(carried)}/delegation`, `/proposals/${id(carried)}/outlook`],
      spoken,
    );
    await refused('NotCertified', tries(iva, 'GET', `/proposals/${id(carried)}/delegates`));
    await pass(2);
    await town.until(
      `/proposals/${id(carried)}`,
      undefined,
      ({ state, certificate }) => state === 'enacted' && (certificate as { yes: number }).yes === 2,
    );
    await seesAll(iva, [`/proposals/${id(carried)}/recount`, `/proposals/${id(carried)}/delegates`]);
    await town.until(
      `/proposals/${await decided({ kind: 'change-rules', rules: { veto } })}`,
      undefined,
      ({ state }) => state === 'enacted',
    );
    await town.until(`/transfers/${id(offered)}`, zara.token, ({ state }) => state === 'lapsed');
    await seesAll(zara, ['/grandfathered-holdings', `/grandfathered-holdings?protocol=no-mall&party=${party}&limit=1`]);
    await seesAll(buyer, ['/grandfathered-holdings', '/quotas', '/shares', '/lots/overdue']);
    const report = { party: member.id, protocol: 'no-mall', clause: 'weekly', statement: 'A heap.' };
    await mistakes(member, 'POST', '/reports', {
      NotTheParty: { ...report, party },
      NothingToReport: { ...report, clause: 'daily' },
    });
    await town.until('/reports/due', member.token, ({ rows }) =>
      (rows as { party: string }[]).some((duty) => duty.party === member.id),
    );
    const reported = await does(member, 'POST', '/reports', report);
    await seesAll(
      zara,
      ['/reports', `/reports?party=${member.id}&protocol=no-mall&clause=weekly`, '/reports/due', '/my-page'],
      reported,
    );
    const disputable = { contest: { ordinary: { seconds: 9 } }, disputes: { arbiters: 1, ruling: { seconds: 60 } } };
    const slower = await decided({ kind: 'change-rules', rules: disputable });
    await pass(10);
    await town.until(`/proposals/${slower}`, undefined, ({ state }) => state === 'timelocked');
    await pass(10);
    const guardian = await town.member('Guard');
    await town.elects({ guardian: [guardian.id], arbiter: [guardian.id] }, () => pass(0.5));
    const doubted = await decided({ kind: 'resolution' });
    await town.until(`/proposals/${doubted}`, undefined, ({ state }) => state === 'contestable');
    const claim = { irregularity: 'miscount', affected: 1, remedy: 'recount', reasons: 'Oren counted alone.' };
    await refused('NoStanding', tries(buyer, 'POST', `/proposals/${doubted}/disputes`, claim));
    const dispute = await does(iva, 'POST', `/proposals/${doubted}/disputes`, claim);
    await refused('DisputedAlready', tries(iva, 'POST', `/proposals/${doubted}/disputes`, claim));
    await town.until(`/proposals/${doubted}/disputes/${id(dispute)}`, iva.token, ({ lot }) => lot !== null);
    const corrected = { affected: 2, reasons: 'Oren counted alone, twice.' };
    await does(iva, 'PUT', `/proposals/${doubted}/disputes/${id(dispute)}`, corrected);
    await refused('NotTheDisputant', tries(zara, 'PUT', `/proposals/${doubted}/disputes/${id(dispute)}`, corrected));
    await refused(
      'NotAnArbiter',
      tries(iva, 'POST', `/proposals/${doubted}/disputes/${id(dispute)}/opinions`, {
        finding: 'upheld',
        reasons: 'Mine.',
      }),
    );
    const ruled = await does(guardian, 'POST', `/proposals/${doubted}/disputes/${id(dispute)}/opinions`, {
      finding: 'upheld',
      reasons: 'Let us see.',
    });
    await refused(
      'DisputeSettled',
      tries(guardian, 'POST', `/proposals/${doubted}/disputes/${id(dispute)}/opinions`, {
        finding: 'upheld',
        reasons: 'Again.',
      }),
    );
    await refused('MembersOnly', tries(buyer, 'GET', `/proposals/${doubted}/disputes`));
    await seesAll(zara, [`/proposals/${doubted}/disputes?limit=1`, `/proposals/${doubted}`], ruled);
    await town.until(
      `/proposals/${doubted}/disputes/${id(dispute)}`,
      iva.token,
      ({ recount }) => (recount as { agrees?: boolean } | null)?.agrees === true,
    );
    const vetoed = await decided({ kind: 'resolution' });
    await pass(10);
    await town.until(`/proposals/${vetoed}`, undefined, ({ state }) => state === 'timelocked');
    await refused(
      'GuardianRequired',
      tries(zara, 'POST', `/proposals/${vetoed}/veto`, { ground: 'unlawful', reasons: 'None.' }),
    );
    await refused(
      'GroundNotListed',
      tries(guardian, 'POST', `/proposals/${vetoed}/veto`, { ground: 'breaks-charter', reasons: 'None.' }),
    );
    const stopped = await does(guardian, 'POST', `/proposals/${vetoed}/veto`, {
      ground: 'unlawful',
      reasons: 'The law.',
    });
    await sees(iva, `/proposals/${vetoed}`, stopped);
    await seesAll(
      zara,
      [`/proposals/${vetoed}/outlook`, `/proposals/${vetoed}/roll-entry`, `/proposals/${vetoed}/recount`, '/my-page'],
      stopped,
    );
    await does(zara, 'PUT', `/proposals/${vetoed}/ballot`, { choice: 'yes' });
    await pass(2);
    await town.until(`/proposals/${vetoed}`, undefined, ({ state }) => state === 'contestable');
    await pass(10);
    await town.until(`/proposals/${vetoed}`, undefined, ({ state }) => state === 'enacted');

    const barrier = await decided({
      kind: 'raise-barrier',
      scope: { materials: ['pet-flakes'], parties: [party] },
      transit: 'finish',
      reasons: 'The gate is blocked.',
      until: instantOf(now() + 86_400_000),
    });
    await pass(10);
    await town.until(`/proposals/${barrier}`, undefined, ({ state }) => state === 'timelocked');
    await pass(100);
    await town.until(`/barriers/${barrier}`, undefined, ({ state }) => state === 'raised');
    await everybodySees('/barriers?state=raised', '/barriers');
    const order = {
      title: 'The gate',
      scope: { materials: ['pet-flakes'], parties: [await town.party('external', 'Gatecrashers')] },
      reasons: 'They are at the gate.',
      until: instantOf(now() + 86_400_000),
    };
    await refused('GuardianRequired', tries(member, 'POST', '/barriers', order));
    const ordered = await does(guardian, 'POST', '/barriers', order);
    await sees(iva, `/barriers/${id(ordered)}`, ordered);
    await refused('AwaitsRatification', tries(guardian, 'POST', '/barriers', order));
    await refused(
      'BarrierNotRaised',
      tries(oren, 'POST', '/proposals', measured({ kind: 'lift-barrier', barrier: randomUUID() })),
    );

    const denials = [
      await refused('DeniedByProtocol', tries(buyer, 'POST', '/requests', { party, lot, purpose: 'all of it' })),
      await refused('DeniedByProtocol', tries(buyer, 'POST', `/lots/${lot}/offers/${id(offered)}/acceptance`, {})),
      await refused(
        'DeniedByProtocol',
        tries(member, 'POST', `/lots/${await town.ownLot('pet-flakes', member)}/offers`, {
          to: party,
          passes: 'custody',
        }),
      ),
    ];
    await does(oren, 'POST', '/protocols/no-mall/renewal');
    const suspension = '/protocols/no-mall/clauses/all/suspension';
    await refused('GuardianRequired', tries(zara, 'POST', suspension, { ground: 'endangers-people' }));
    await refused(
      'ProtocolNotInForce',
      tries(guardian, 'POST', suspension.replace('no-mall', 'never-was'), { ground: 'endangers-people' }),
    );
    await refused(
      'NoSuchClause',
      tries(guardian, 'POST', suspension.replace('/all/', '/none/'), { ground: 'endangers-people' }),
    );
    await refused(
      'SuspensionTooLong',
      tries(guardian, 'POST', suspension, { ground: 'endangers-people', until: instantOf(now() + 73 * 3_600_000) }),
    );
    await refused('MalformedRequest', tries(guardian, 'POST', suspension, { ground: 'I do not like it' }));
    const suspended = await does(guardian, 'POST', suspension, { ground: 'endangers-people' });
    await refused('SuspendedBefore', tries(guardian, 'POST', suspension, { ground: 'endangers-people' }));
    await sees(zara, '/protocols/no-mall', suspended);
    denials.push(await refused('DeniedByProtocol', tries(buyer, 'POST', '/requests', { party, lot, purpose: 'now?' })));
    const attempts = await sees(zara, `/refused-requests?party=${party}`, ...denials);
    expect(attempts.body['rows']).toHaveLength(3);
    await sees(buyer, `/refusals/${(attempts.body['rows'] as [{ since: number }])[0].since}`);
    await sees(buyer, `/refused-requests/${(attempts.body['rows'] as [{ key: string }])[0].key}`);
    expect((await sees(zara, '/denied-offers')).body['rows']).toHaveLength(1);
    expect(told()).toEqual([]);
  });

  test('holds a sealed vote', async () => {
    const { zara, oren, iva } = town;
    const proposal = `/proposals/${id(await does(oren, 'POST', '/proposals', { title: 'Quietly', prose: 'So.', measure: { kind: 'resolution' }, privacy: 'sealed' }))}`;
    await refused('WrongPhase', tries(iva, 'POST', `${proposal}/trustee-keys`, { key: publicKeyOf(newPrivateKey()) }));
    await does(oren, 'POST', `${proposal}/submission`);
    await does(zara, 'POST', `${proposal}/admission`);
    const keys = [newPrivateKey(), newPrivateKey(), newPrivateKey()] as const;
    await mistakes(iva, 'POST', `${proposal}/trustee-keys`, {
      MalformedRequest: { key: 'short' },
      KeyNotUsable: { key: 'A'.repeat(43) },
    });
    await does(iva, 'POST', `${proposal}/trustee-keys`, { key: publicKeyOf(keys[0]) });
    await refused('KeyUsedBefore', tries(zara, 'POST', `${proposal}/trustee-keys`, { key: publicKeyOf(keys[0]) }));
    await does(zara, 'POST', `${proposal}/trustee-keys`, { key: publicKeyOf(keys[1]) });
    await does(oren, 'POST', `${proposal}/trustee-keys`, { key: publicKeyOf(keys[2]) });
    await refused('InvalidTrustees', tries(zara, 'POST', `${proposal}/freeze`, { trusteeKeys: keys }));
    const frozen = await does(zara, 'POST', `${proposal}/freeze`, { trusteeKeys: keys.map(publicKeyOf) });
    await everybodySees(proposal, `${proposal}/sealing`);
    await town.until(`${proposal}?waitFor=${positionOf(frozen)}`, undefined, ({ state }) => state === 'voting');
    const { vote, sealing } = (await sees(iva, `${proposal}/sealing`)).body as unknown as {
      vote: string;
      sealing: Sealing;
    };
    await refused('NotSealed', tries(iva, 'PUT', `${proposal}/ballot`, { choice: 'yes' }));
    const cast = await does(iva, 'PUT', `${proposal}/ballot`, {
      choice: await sealBallot(sealing, { vote, voter: iva.id }, 'yes'),
    });
    await seesAll(iva, [proposal, `${proposal}/ballots`, `${proposal}/ballot`], cast);
    await refused('CountsNotTold', tries(iva, 'GET', `${proposal}/outlook`));
    await pass(2);
    await town.until(proposal, undefined, ({ state }) => state === 'unsealing');
    await refused('NotTheTrustee', tries(oren, 'POST', `${proposal}/trustee-keys/release`, { privateKey: keys[0] }));
    await does(iva, 'POST', `${proposal}/trustee-keys/release`, { privateKey: keys[0] });
    await refused(
      'KeyReleasedAlready',
      tries(iva, 'POST', `${proposal}/trustee-keys/release`, { privateKey: keys[0] }),
    );
    await does(zara, 'POST', `${proposal}/trustee-keys/release`, { privateKey: keys[1] });
    await town.until(proposal, undefined, ({ certificate }) => certificate !== null);
    await seesAll(iva, [proposal, `${proposal}/ballots`, `${proposal}/recount`]);
    expect(told()).toEqual([]);
  });

  test('reports sabotage', async () => {
    const { zara, oren, iva } = town;
    const facility = await town.party('facility', 'Sorting hall');
    const file = (who: Townsperson, text: string | Buffer, type = 'text/plain') => {
      const headers = { authorization: `Bearer ${who.token}`, 'content-type': type, 'idempotency-key': randomUUID() };
      return fetch(`${service.url}/evidence`, { method: 'POST', body: Buffer.from(text), headers });
    };
    const filed = (await (await file(zara, 'a cut belt')).json()) as { hash: string; position: number };
    expect(await (await file(oren, 'a cut belt')).json()).toEqual(filed);
    expect((await file(zara, 'seen=true', 'application/x-www-form-urlencoded')).status).toBe(415);
    expect((await file(zara, '')).status).toBe(422);
    const content = await does(zara, 'GET', `/evidence/${filed.hash}?waitFor=${filed.position}`);
    expect(content.body).toEqual({ text: 'a cut belt' });
    const reported = await does(zara, 'POST', '/sabotage', {
      facility,
      statement: 'The belt was cut.',
      evidence: [filed.hash],
      occurredAt: instantOf(now()),
    });
    await refused(
      'EvidenceNotFiled',
      tries(zara, 'POST', '/sabotage', { facility, statement: 'Cut.', evidence: ['0'.repeat(64)] }),
    );
    await refused(
      'NotAFacility',
      tries(zara, 'POST', '/sabotage', { facility: zara.id, statement: 'Cut.', evidence: [] }),
    );
    await refused(
      'NotYetHappened',
      tries(zara, 'POST', '/sabotage', {
        facility,
        statement: 'Cut.',
        evidence: [],
        occurredAt: instantOf(now() + 60_000),
      }),
    );
    await refused('OwnReport', tries(zara, 'POST', `/sabotage/${id(reported)}/corroborations`, {}));
    const jpeg = Buffer.from('ffd8ffd9', 'hex');
    const photo = (await (await file(zara, jpeg, 'image/jpeg')).json()) as { hash: string; position: number };
    await does(zara, 'POST', `/sabotage/${id(reported)}/evidence`, { evidence: [photo.hash] });
    await mistakes(oren, 'POST', `/sabotage/${id(reported)}/evidence`, { NotAWitness: { evidence: [filed.hash] } });
    await does(zara, 'GET', `/evidence/${photo.hash}/picture?waitFor=${photo.position}`);
    await refused('PictureNotCleanable', tries(zara, 'GET', `/evidence/${filed.hash}/picture`));
    await sees(oren, '/my-page', reported);
    await does(oren, 'POST', `/sabotage/${id(reported)}/corroborations`, { statement: 'I saw it.' });
    await refused('CorroboratedAlready', tries(oren, 'POST', `/sabotage/${id(reported)}/corroborations`, {}));
    const confirmed = await does(iva, 'POST', `/sabotage/${id(reported)}/corroborations`, {});
    await refused('SabotageConfirmedAlready', tries(member, 'POST', `/sabotage/${id(reported)}/corroborations`, {}));
    await seesAll(
      zara,
      [
        '/sabotage',
        `/sabotage?facility=${facility}&state=confirmed`,
        `/sabotage/${id(reported)}?limit=1`,
        '/defence-log',
      ],
      confirmed,
    );
    expect(told()).toEqual([]);
  });

  test('is monitored', async () => {
    const { zara, url } = town;
    await everybodySees(
      '/health/live',
      '/health/ready',
      '/metrics',
      '/openapi.json',
      '/clock',
      '/events?limit=5',
      '/events?types=community.party-registered.v1',
    );
    const asZara = { authorization: `Bearer ${zara.token}` };
    expect((await fetch(`${url}/events?after=3`, { headers: asZara })).status).toBe(200);
    await seesAll(zara, ['/my-page', '/my-page/acts?limit=3']);
    const entered = await does(zara, 'PUT', '/my-page/contact', { address: 'zara@quay.example' });
    await refused('WrongCode', tries(zara, 'POST', '/my-page/contact/confirmation', { code: '000000000000' }));
    const code = contactCode(service.service.stores.secrets.key(CONTACT_KEY), dataOf(entered)['contact'] as string);
    await does(zara, 'POST', '/my-page/contact/confirmation', { code });
    await refused('NothingToConfirm', tries(zara, 'POST', '/my-page/contact/confirmation', { code }));
    const chosen = await does(zara, 'PUT', '/my-page/notices', { off: ['sunset'], language: 'de' });
    await seesAll(zara, ['/my-page/notices', '/notices?state=failed&limit=2'], chosen);
    const letter = letterIdOf({ kind: 'token', subject: '', since: '' }, dataOf(entered)['contact'] as string);
    const leaving = `/unsubscriptions/${unsubscribeTokenOf(service.service.stores.secrets.key(CONTACT_KEY), letter)}`;
    await everybodySees(leaving);
    expect((await fetch(service.url + leaving, { method: 'POST' })).status).toBe(200);
    await done(service.url, 'POST', '/notices/returns', { token: operator, body: { letter, status: '5.1.1' } });
    await refused(
      'ReturnedBefore',
      tries({ token: operator } as Townsperson, 'POST', '/notices/returns', { letter, status: '5.1.1' }),
    );
    await does(zara, 'DELETE', '/my-page/contact');
    const calendar = await does(zara, 'POST', '/my-page/calendar/addresses', { label: 'phone' });
    await sees(zara, '/my-page/calendar/addresses', calendar);
    await everybodySees(new URL(calendar.body['url'] as string).pathname);
    await does(zara, 'DELETE', `/my-page/calendar/addresses/${id(calendar)}`);
    await refused('NoSuchCalendarAddress', tries(zara, 'DELETE', `/my-page/calendar/addresses/${id(calendar)}`));
    await refused('NoContact', tries(zara, 'DELETE', '/my-page/contact'));
    const feed = await listen(`${url}/feed?after=0`, asZara);
    await until(() => feed.events.length > 30);
    feed.close();
    for (const { data } of feed.events) contract.streamed('GET /feed', data);
    const views = () => done(url, 'GET', '/views', { token: operator });
    await done(url, 'POST', '/views/rebuild', { token: operator, body: { views: ['community'] } });
    await refused('RebuildUnderWay', call(url, 'POST', '/views/rebuild', { token: operator }));
    while (((await views()).body['rebuild'] as { running: boolean }).running) await sleep(50);
    await refused('NotFound', call(url, 'POST', '/views/rebuild', { token: operator, body: { views: ['weather'] } }));
    await refused(
      'ClockMovesForward',
      call(url, 'POST', '/clock', { token: operator, body: { to: '2001-01-01T00:00:00Z' } }),
    );
    expect(told()).toEqual([]);
  });

  test('is not ready when its log is not', async () => {
    const status = mock.method(service.service.stores.log, 'status', () => ({
      state: 'catching-up',
      reason: 'far behind',
      lag: 60_000,
    }));
    const reply = await call(service.url, 'GET', '/health/ready');
    status.mock.restore();
    expect(reply).toMatchObject({
      status: 503,
      body: { ready: false, checks: { log: { ok: false, reason: 'far behind' } } },
    });
    expect(reply.headers.get('content-type')).toContain('application/json');
    expect(told()).toEqual([]);
  });
});

test('a town imports its register, and also votes on paper', async () => {
  const river = await TestTown.found(paper, {
    ...QUICK_RULES,
    voting: { minutes: 1 },
    canvass: { minutes: 1 },
    objections: { seconds: 5 },
  });
  const { zara, oren, iva, url } = river;
  const there = async (
    who: Townsperson,
    method: string,
    path: string,
    body?: object,
  ): Promise<Record<string, unknown>> =>
    (await done(url, method, path, { token: who.token, ...(body ? { body } : {}) })).body;
  const passes = (seconds: number) => paper.passTime(instantOf(paper.service.stores.clock.now() + seconds * 1_000));
  const brings = async (path: string, type: string, text: string): Promise<Record<string, string>> => {
    const headers = { authorization: `Bearer ${zara.token}`, 'content-type': type, 'idempotency-key': randomUUID() };
    return (await (await fetch(url + path, { method: 'POST', body: Buffer.from(text), headers })).json()) as Record<
      string,
      string
    >;
  };
  expect(await brings('/register/imports', 'text/csv', 'number\n7')).toMatchObject({ name: 'InvalidRegister' });
  for (const how of ['rejection', 'confirmation']) {
    const { import: brought, position } = await brings('/register/imports', 'text/csv', 'number,name\n7,Pia');
    await there(oren, 'GET', `/register/imports/${brought}?waitFor=${position}`);
    await there(oren, 'GET', `/register/imports/${brought}/persons`);
    if (how === 'rejection')
      await there(oren, 'POST', `/register/imports/${brought}/rejection`, { reason: 'Last year’s.' });
    else for (const one of [oren, iva]) await there(one, 'POST', `/register/imports/${brought}/confirmation`);
  }
  await passes(9);
  const newest = async (): Promise<number> =>
    ((await there(zara, 'GET', '/health/ready'))['checks'] as { log: { position: number } }).log.position;
  const { person: pia } = await there(zara, 'GET', `/register/person?number=7&waitFor=${await newest()}`);
  const [asta, bela] = (await Promise.all(['Asta', 'Bela'].map((name) => river.member(name)))) as [
    Townsperson,
    Townsperson,
  ];
  const { id: proposal } = await there(oren, 'POST', '/proposals', {
    title: 'Ferry',
    prose: 'At night.',
    measure: { kind: 'resolution' },
  });
  const on = `/proposals/${proposal as string}`;
  await there(oren, 'POST', `${on}/submission`);
  await there(zara, 'POST', `${on}/admission`);
  const late = await join(url, (await there(zara, 'POST', '/invitations')) as never, 'Late');
  await there(zara, 'POST', `${on}/provisional-roll`);
  const { id: objection } = await there(asta, 'POST', `${on}/objections`, {
    person: late.id,
    says: 'missing',
    grounds: 'She was there.',
  });
  for (const steward of [zara, iva])
    await there(steward, 'POST', `${on}/objections/${objection as string}/findings`, {
      finding: 'rejected',
      reason: 'She was not.',
    });
  for (const path of ['objections', 'provisional-roll'])
    await there(zara, 'GET', `${on}/${path}?waitFor=${await newest()}`);
  await passes(5);
  await there(zara, 'POST', `${on}/freeze`, {});
  await passes(1);
  await there(late, 'PUT', `${on}/provisional-ballot`, { choice: 'yes', grounds: 'I was there.' });
  for (const steward of [zara, iva])
    await there(steward, 'PUT', `${on}/stations/hall`, { name: 'Town hall', officers: [asta.id, bela.id] });
  const voter = `${on}/stations/hall/voters/${pia as string}`;
  for (const method of ['PUT', 'DELETE', 'PUT'])
    for (const officer of [asta, bela])
      await there(officer, method, voter, method === 'PUT' ? { assisted: true } : undefined);
  await passes(60);
  const { hash: scan } = await brings('/evidence', 'text/plain', 'a paper');
  for (const officer of [asta, bela])
    await there(officer, 'PUT', `${on}/stations/hall/batches/one`, { papers: [{ choice: 'yes', papers: 1 }], scan });
  for (const officer of [asta, bela])
    await there(officer, 'PUT', `${on}/stations/hall/batches/one/correction`, {
      papers: [{ choice: 'no', papers: 1 }],
      scan,
      reason: 'Read upside down.',
    });
  for (const steward of [zara, iva])
    await there(steward, 'POST', `${on}/claims/${late.id}/findings`, { finding: 'upheld', reason: 'So she was.' });
  await there(asta, 'POST', `${on}/canvass/closure`);
  await passes(1);
  const position = await newest();
  for (const path of ['', '/stations', '/batches', '/voters-on-paper', '/claims', '/recount'])
    await there(zara, 'GET', `${on}${path}?waitFor=${position}`);
  await there(late, 'GET', `${on}/provisional-ballot`);
  expect(told()).toEqual([]);
});

test('a small group closes a vote early, and decides by a show of hands', async () => {
  const rules = { reading: {}, voting: { days: 3 }, token: { days: 30 }, earlyClose: true, showOfHands: true };
  const { zara: founder, oren, iva, url } = await TestTown.found(small, rules);
  // The first founder's token would not last until the meeting.
  const renewed = await done(url, 'POST', '/tokens', { token: founder.token, body: { person: founder.id } });
  const zara = townsperson(url, founder.id, renewed.body['token'] as string);
  const there = async (who: Townsperson, method: string, path: string, body?: object) =>
    (await done(url, method, path, { token: who.token, ...(body ? { body } : {}) })).body;
  const passes = (hours: number) => small.passTime(instantOf(small.service.stores.clock.now() + hours * 3_600_000));
  const admitted = async (title: string): Promise<string> => {
    const { id: proposal } = await there(oren, 'POST', '/proposals', {
      title,
      prose: 'Yes.',
      measure: { kind: 'resolution' },
    });
    await there(oren, 'POST', `/proposals/${proposal}/submission`);
    await there(zara, 'POST', `/proposals/${proposal}/admission`);
    return proposal as string;
  };
  const [soup, bench] = [await admitted('Soup'), await admitted('A bench')];
  await there(zara, 'POST', `/proposals/${soup}/freeze`, {});
  await passes(1);
  for (const voter of [zara, oren, iva]) await there(voter, 'PUT', `/proposals/${soup}/ballot`, { choice: 'yes' });
  await there(zara, 'POST', `/proposals/${soup}/early-close`);

  const beginsAt = instantOf(small.service.stores.clock.now() + 73 * 3_600_000);
  const meeting = { title: 'Spring', place: 'The shed', beginsAt, proposals: [bench] };
  const { id: session } = await there(zara, 'POST', '/sessions', meeting);
  await there(zara, 'POST', `/proposals/${bench}/show-of-hands`, { session, textRevision: 1 });
  await there(oren, 'PUT', `/proposals/${bench}/tellers`, { tellers: [zara.id, iva.id] });
  await passes(73);
  await there(zara, 'POST', `/sessions/${session}/opening`);
  const present = [zara.id, oren.id, iva.id];
  for (const person of present) await there(zara, 'PUT', `/sessions/${session}/attendance/${person}`);
  for (const method of ['DELETE', 'PUT']) await there(zara, method, `/sessions/${session}/attendance/${oren.id}`);
  for (const teller of [zara, iva])
    await there(teller, 'PUT', `/proposals/${bench}/hands`, { present, yes: 2, no: 1, abstain: 0 });
  await passes(1);
  const { position } = small.service.stores.log.head();
  for (const path of [soup, `${soup}/recount`, bench, `${bench}/recount`, `${bench}/batches`])
    await there(zara, 'GET', `/proposals/${path}?waitFor=${position}`);
  await there(zara, 'GET', `/sessions/${session}/minutes?waitFor=${position}`);
  expect(told()).toEqual([]);
});

test('a yard does everything that custody can do', async () => {
  yard = await openTownWithYard();
  for (const { walk } of Object.values(TOURS)) await walk(yard);
  expect(told()).toEqual([]);
});

test('every documented route has been called successfully', () => {
  const all = contract.routes.map(({ method, path }) => `${method.toUpperCase()} ${path}`);
  expect(all.filter((route) => route !== 'GET /feed' && !contract.successes.has(route))).toEqual([]);
});

test('every property of an answer is documented, except event data and what other standards define', () => {
  const answers = contract.routes.flatMap(({ method, path, operation }) =>
    Object.entries(operation.responses).flatMap(([status, { content }]) =>
      Object.values(content ?? {}).flatMap(({ schema }) => [
        ...openIn(schema, `${method.toUpperCase()} ${path} ${status}`),
      ]),
    ),
  );
  const components = Object.entries(contract.schemas).flatMap(([name, schema]) => [...openIn(schema, name)]);
  expect([...answers, ...components].toSorted()).toEqual([
    'AcknowledgedEvent data',
    'ForetoldEvent data',
    'ForetoldRefusal details',
    'GET /events 200 data',
    'GET /feed 200 data',
    'GET /lots/{lot}/epcis 200 @context',
    'GET /lots/{lot}/epcis 200 epcisBody',
    'GET /my-page/data 200 entries data',
    'GET /network/gate 200 lots refusal details',
    'GET /openapi.json 200',
    'GET /parties/{party}/epcis 200 @context',
    'GET /parties/{party}/epcis 200 epcisBody',
    'GET /record 200 rows data',
    'POST /adoption/matches 200 draft',
    'Problem details',
    'StatedProtocolFile record',
  ]);
});

test('every bad request gets a documented answer', async () => {
  const stranger = await service.service.issuer?.mint(randomUUID(), randomUUID(), instantOf(now() + 86_400_000));
  const newcomer = await join(service.url, (await does(town.zara, 'POST', '/invitations')).body as never, 'New');
  await does(town.zara, 'POST', '/invitations', undefined, { key: 'used' });
  const others = [stranger?.token as string, newcomer.token, member.token, town.oren.token, operator].map((token) => ({
    authorization: `Bearer ${token}`,
  }));
  const used = { authorization: `Bearer ${town.zara.token}`, 'idempotency-key': 'used' };
  const asked = contract.routes.flatMap(({ method, path, operation }) => {
    const success = contract.successes.get(`${method.toUpperCase()} ${path}`);
    return success
      ? [
          ...amiss(
            success,
            operation.parameters.filter((one) => one.in === 'query').map(({ name }) => name),
            [...others, used],
          ),
        ]
      : [];
  });
  expect(asked.length).toBeGreaterThan(2_000);
  const next = asked.values();
  const ask = async (): Promise<void> => {
    for (const [url, init] of next)
      await (url.includes('/feed') ? fetch(url, init).then(({ body }) => body?.cancel()) : contract.ask(url, init));
  };
  await Promise.all(Array.from({ length: 64 }, ask));
  const met = new Set([...contract.problems].map((one) => one.split(' ')[2]));
  for (const name of [
    'HeadersTooLarge',
    'ListTooLong',
    'IdempotencyKeyReused',
    'StreamChanged',
    'InvalidCursor',
    'OperatorOnly',
  ])
    expect(met).toContain(name);
  expect(told()).toEqual([]);
});
