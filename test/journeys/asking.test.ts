// Dry runs before a command, and explanations after a refusal. Neither changes anything, or reveals what the reader may
// not see.
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import type { Response } from 'supertest';
import { journey } from '../support/journey.ts';
import { told, type Person } from '../support/person.ts';
import type { TestTown } from '../support/town.ts';
import { openTown } from '../support/town-builders.ts';

journey();

const DRY = { headers: { 'Biolithic-Dry-Run': 'true' } };
const untouchable = { kind: 'untouchable', id: 'silk', materials: ['silk'], parties: 'all-external' };

let town: TestTown;
let kim: Person;
let rana: Person;
let meridian: string;
let lot: string;

/** A dry run in a few words: `would DraftProposal`, or `would not: StewardRequired`. */
const foretold = ({ status, body }: Response): string => {
  if (status !== 200) return `${status} ${body.name}`;
  const events = (body.events as readonly { readonly type: string }[]).map(({ type }) => type).join(', ');
  return body.accepted
    ? `would: ${events}`
    : `would not: ${body.refusal.name}${events === '' ? '' : `, with ${events}`}`;
};

beforeAll(async () => {
  town = await openTown();
  kim = await town.member('Kim', ['keeper']);
  await town.addsMaterial('silk');
  lot = await town.ownLot('silk', town.oren, '80');
  meridian = await town.party('external', 'Meridian');
  rana = await town.representative(meridian, 'Rana');
});
afterAll(() => town.close());

describe('given a command that somebody wants to try first', () => {
  test('when Oren dry-runs a proposal, then he sees what would be recorded, and nothing is recorded', async () => {
    const draft = { title: 'Lamps', prose: 'Out at ten.', measure: { kind: 'resolution' } };
    const before = await town.head();
    const tried = await town.oren.posts('/proposals', draft, { ...DRY, key: 'lamps' });
    expect(foretold(tried)).toBe('would: ProposalDrafted');
    expect(tried.type).toBe('application/vnd.biolithic.dry-run+json');
    expect(tried.body).toMatchObject({
      accepted: true,
      asOf: before,
      events: [{ data: { title: 'Lamps', proposer: town.oren.id } }],
    });
    expect(await town.head()).toBe(before);
    const done = await town.oren.posts('/proposals', draft, { key: 'lamps' });
    expect(done.body).toMatchObject({ id: tried.body.events[0].data.proposal, events: tried.body.events });
    // A dry run with the idempotency key of the real command.
    expect((await town.oren.posts('/proposals', draft, { ...DRY, key: 'lamps' })).body).toMatchObject({
      accepted: true,
      doneAt: done.body.position,
    });
  });

  test('when the command would be refused, then the dry run names the rule, as the real command would', async () => {
    const freeze = `/proposals/${meridian}/freeze`;
    const tried = await town.oren.posts(freeze, {}, DRY);
    const done = await town.oren.posts(freeze);
    expect(foretold(tried)).toBe('would not: NoSuchProposal');
    expect(tried.body.refusal).toEqual({
      name: done.body.name,
      status: done.status,
      detail: done.body.detail,
      rule: done.body.rule,
      details: done.body.details,
    });
    expect(foretold(await kim.posts('/invitations', {}, DRY))).toBe('would not: StewardRequired');
  });

  test('when it would create a token or a code, then the dry run returns none', async () => {
    const token = await kim.posts('/tokens', { person: kim.id }, DRY);
    expect([foretold(token), token.body.token]).toEqual(['would: TokenMinted', undefined]);
    const invited = await town.zara.posts('/invitations', {}, DRY);
    expect([foretold(invited), invited.body.code]).toEqual(['would: InvitationIssued', undefined]);
    const real = await town.zara.posts('/invitations');
    const accept = (sending: object) =>
      town.anybody.posts(
        `/invitations/${real.body.invitation}/acceptance`,
        { code: real.body.code, name: 'Pia' },
        sending,
      );
    const tried = await accept(DRY);
    expect([foretold(tried), tried.body.token]).toEqual(['would: InvitationAccepted', undefined]);
    expect(told(await accept({}))).toBe('200 InvitationAccepted');
  });

  test('when the dry run itself is malformed, then it is refused as usual, and never run as the real command', async () => {
    const before = await town.head();
    const asks = (said: string, path = '/invitations', body = {}) =>
      town.zara.posts(path, body, { headers: { 'Biolithic-Dry-Run': said } });
    expect(told(await asks('perhaps'))).toBe('400 MalformedRequest');
    expect(told(await asks('true', '/proposals', { title: 'Only' }))).toBe('400 MalformedRequest');
    expect(told(await town.anybody.posts('/invitations', {}, DRY))).toBe('401 TokenRequired');
    const operator = await town.operator();
    expect(told(await operator.posts('/clock', { to: town.in({ days: 1 }) }, DRY))).toBe('422 NoDryRun');
    expect(await town.head()).toBe(before);
    expect(told(await asks('false'))).toBe('200 InvitationIssued');
  });
});

describe('given silk that no outside party may have', () => {
  let refused: Response;
  beforeAll(async () => {
    await town.enacts('sovereignty', [{ ...untouchable, mandates: [{ party: meridian, protocol: 'silk-road' }] }]);
  });
  const ask = (sending: object = {}) => rana.posts('/requests', { party: meridian, lot, purpose: 'To ship.' }, sending);

  test('when Rana dry-runs a request, then she learns that it would be refused and recorded, and nothing is recorded yet', async () => {
    expect(foretold(await ask(DRY))).toBe('would not: DeniedByProtocol, with SiphonAttempted');
    expect((await town.oren.reads('/refused-requests', await town.head())).body.rows).toEqual([]);
    refused = await ask();
    expect(told(refused)).toBe('422 DeniedByProtocol');
  });

  test('when she looks up the refusal by id or position, then she reads the rule, the clause as it was, and what was missing', async () => {
    const { attempt } = refused.body.details;
    const why = (await rana.reads(`/refusals/${attempt}`, refused)).body;
    expect(why).toMatchObject({
      attempt,
      position: refused.body.position,
      party: meridian,
      lot,
      name: 'DeniedByProtocol',
      charterRevision: 2,
      clauses: [
        {
          protocol: 'sovereignty',
          clause: 'silk',
          needed: [
            expect.stringContaining('exceptions'),
            expect.stringContaining('carriers'),
            expect.stringContaining('silk-road'),
          ],
        },
      ],
    });
    expect((await rana.reads(`/refusals/${refused.body.position}`)).body).toEqual(why);
    // A later text of the protocol does not change the explanation.
    const closed = await town.enacts('sovereignty', [{ ...untouchable, exceptions: [meridian] }]);
    expect((await rana.reads(`/refusals/${attempt}`, closed)).body).toEqual(why);
  });

  test('when an uninvolved person asks, or the entry is not a refusal, then it is not found', async () => {
    const other = await town.representative(await town.party('external', 'Aurelia'), 'Aurel');
    for (const [who, path] of [
      [other, refused.body.position],
      [kim, 1],
      [kim, 999_999],
      [kim, meridian],
    ] as const) {
      expect(told(await who.reads(`/refusals/${path}`))).toBe('404 NotFound');
    }
    expect((await kim.reads(`/refusals/${refused.body.position}`)).status).toBe(200);
  });
});
