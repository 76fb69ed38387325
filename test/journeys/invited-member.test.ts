// An invited member: from an invitation code to membership, and the codes that do not work.
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import { journey } from '../support/journey.ts';
import { told, type Person } from '../support/person.ts';
import type { TestTown } from '../support/town.ts';
import { openTown } from '../support/town-builders.ts';

journey();

interface Envelope {
  readonly invitation: string;
  readonly code: string;
}

let town: TestTown;
let envelope: Envelope;
let mara: Person;

const invite = async (): Promise<Envelope> => (await town.zara.posts('/invitations')).body as Envelope;
const accept = ({ invitation, code }: Envelope, name: string) =>
  town.anybody.posts(`/invitations/${invitation}/acceptance`, { code, name });

beforeAll(async () => {
  town = await openTown();
});
afterAll(() => town.close());

describe('given a community in force', () => {
  test('when a steward invites somebody, then the code appears in her response and nowhere else', async () => {
    envelope = await invite();
    const open = await town.oren.reads('/invitations', await town.head());
    expect(open.body.rows).toEqual([
      expect.objectContaining({ invitation: envelope.invitation, purpose: 'member', issuedBy: town.zara.id }),
    ]);
    const { text } = await town.oren.reads('/events?types=community.invitation-issued.v1');
    expect(text).toContain(envelope.invitation);
    expect(`${JSON.stringify(open.body)}${text}`).not.toContain(envelope.code);
  });

  test('when the code is guessed or the invitation is made up, then both get the same refusal', async () => {
    expect(told(await accept({ ...envelope, code: 'open-sesame' }, 'Mara'))).toBe('403 InvitationNotValid');
    expect(told(await accept({ ...envelope, invitation: town.zara.id }, 'Mara'))).toBe('403 InvitationNotValid');
    const nameless = await town.anybody.posts(`/invitations/${envelope.invitation}/acceptance`, {
      code: envelope.code,
    });
    expect(told(nameless)).toBe('400 MalformedRequest');
  });

  test('when an existing member accepts, then they do not become a second member', async () => {
    const second = await town.iva.posts(`/invitations/${envelope.invitation}/acceptance`, {
      code: envelope.code,
      name: 'Iva',
    });
    expect(told(second)).toBe('409 AlreadyLinked');
  });

  test('when the operator tries to accept for Mara, then it is refused, since only a person can', async () => {
    const operator = await town.operator();
    expect(
      told(
        await operator.posts(`/invitations/${envelope.invitation}/acceptance`, { code: envelope.code, name: 'Mara' }),
      ),
    ).toBe('403 PersonRequired');
  });

  test('when an invitation was revoked or has expired, then it no longer works', async () => {
    const revoked = await invite();
    expect(told(await town.iva.deletes(`/invitations/${revoked.invitation}`))).toBe('200 InvitationRevoked');
    expect(told(await town.iva.deletes(`/invitations/${revoked.invitation}`))).toBe('409 InvitationNotOpen');
    expect(told(await accept(revoked, 'Nobody'))).toBe('409 InvitationRevoked');
    const late = await invite();
    await town.passes({ days: 13, hours: 23, minutes: 59, seconds: 59 });
    expect(told(await accept(envelope, 'Lena'))).toBe('200 InvitationAccepted');
    await town.passes({ seconds: 1 });
    expect(told(await accept(late, 'Late'))).toBe('409 InvitationExpired');
  });

  test('when Mara accepts with her own code, then she gets a token, and becomes an applicant', async () => {
    envelope = await invite();
    mara = await town.anybody.accepts(envelope.invitation, envelope.code, 'Mara');
    expect(told(await accept(envelope, 'Somebody else'))).toBe('409 InvitationSpent');
    const page = await mara.reads('/my-page', await town.head());
    expect(page.body).toMatchObject({ person: mara.id, name: 'Mara', status: 'applied', roles: [] });
  });
});

describe('given an application', () => {
  test('then the applicant sees herself, but no other members, drafts or other people’s lots', async () => {
    const head = await town.head();
    expect((await mara.reads('/members', head)).body.rows).toEqual([
      expect.objectContaining({ person: mara.id, status: 'applied' }),
    ]);
    expect(told(await mara.reads(`/members/${town.zara.id}`, head))).toBe('404 NotFound');
    expect((await mara.reads('/lots', head)).body.rows).toEqual([]);
  });

  test('when she acts as a member, then each route says why she is refused', async () => {
    expect(
      told(
        await mara.posts('/proposals', {
          title: 'Early',
          prose: 'Too soon.',
          measure: { kind: 'adopt-protocol', protocol: 'early', clauses: [] },
        }),
      ),
    ).toBe('403 MembersOnly');
    expect(told(await mara.posts('/invitations'))).toBe('403 StewardRequired');
    expect(told(await mara.posts(`/members/${mara.id}/admission`))).toBe('403 StewardRequired');
    expect(told(await mara.brings('a note', 'text/plain'))).toBe('403 MayNotFileEvidence');
  });

  test('then her application is a task on every steward’s page', async () => {
    const page = await town.oren.reads('/my-page', await town.head());
    expect(page.body.waiting.applications).toContain(mara.id);
  });

  test('when Oren tries to make her a steward, then that needs a vote, but he can admit her as a keeper', async () => {
    expect(told(await town.oren.posts(`/members/${mara.id}/admission`, { roles: ['steward'] }))).toBe(
      '422 RoleNeedsDecision',
    );
    expect(told(await town.oren.posts(`/members/${mara.id}/admission`, { roles: ['king'] }))).toBe(
      '400 MalformedRequest',
    );
    expect(told(await town.oren.posts(`/members/${town.community}/admission`))).toBe('409 NotAnApplicant');
    const admitted = await town.oren.posts(`/members/${mara.id}/admission`, { roles: ['keeper'] });
    expect(told(admitted)).toBe('200 MemberAdmitted');
    expect((await mara.reads('/my-page', admitted)).body).toMatchObject({
      status: 'member',
      roles: ['member', 'keeper'],
    });
    expect(told(await town.iva.posts(`/members/${mara.id}/admission`))).toBe('409 NotAnApplicant');
  });
});

describe('given her membership', () => {
  test('then she sees the others by name, and they see her', async () => {
    const { body } = await mara.reads('/members?status=member', await town.head());
    expect(body.rows.map(({ name }: { name: string }) => name)).toEqual(
      expect.arrayContaining(['Zara', 'Oren', 'Iva', 'Mara']),
    );
  });

  test.each([undefined, {}])('when she asks for a token with the body %j, then it is her own', async (body) => {
    const { token } = (await mara.posts('/tokens', body)).body;
    const page = await fetch(`${town.service.url}/my-page`, { headers: { authorization: `Bearer ${token}` } });
    expect(await page.json()).toMatchObject({ person: mara.id });
  });

  test('when she needs a new token, then she can create only her own, and each one is listed among her actions', async () => {
    expect(told(await mara.posts('/tokens', { person: town.zara.id }))).toBe('403 NotOwnToken');
    const minted = await mara.posts('/tokens', { person: mara.id });
    expect(told(minted)).toBe('200 TokenMinted');
    const operator = await town.operator();
    const byOperator = await operator.posts('/tokens', { person: mara.id });
    expect(told(await operator.posts('/tokens', { person: town.community }))).toBe('404 PersonNotLinked');
    expect(told(await operator.posts('/tokens'))).toBe('400 MalformedRequest');
    const acts = await mara.reads('/my-page/acts?limit=2', byOperator);
    expect(acts.body.rows).toEqual([
      expect.objectContaining({ what: 'TokenMinted', by: 'operator' }),
      expect.objectContaining({ what: 'TokenMinted', by: mara.id, position: minted.body.position }),
    ]);
  });

  test('when her token has expired, then she is told so', async () => {
    await town.passes({ days: 91 });
    const late = await mara.reads('/my-page');
    expect([told(late), late.body.details.why]).toEqual(['401 InvalidToken', 'expired']);
  });
});
