// A tour of invitations, names, tokens, sign-ins, and relinking somebody who has lost their identity.
import { randomUUID } from 'node:crypto';
import { expect } from '@jest/globals';
import { dataOf } from '../../support/requests.ts';
import { FULL_NAMES } from '../../support/town-with-cast.ts';
import { AUDITORS, MEMBERS, OFFICERS } from '../../tours/sight.ts';
import type { CastTour, WatchedTown } from '../../tours/tour.ts';

export const people: CastTour = {
  sight: {
    InvitationIssued: OFFICERS,
    InvitationAccepted: { ...OFFICERS, persons: ['person'] },
    InvitationRevoked: OFFICERS,
    PersonLinked: { ...MEMBERS, persons: ['person'] },
    TokenMinted: { ...AUDITORS, persons: ['person'] },
    TokensEnded: { ...AUDITORS, persons: ['person'] },
    NameCorrected: { ...MEMBERS, persons: ['person'] },
    SignInRenewed: { ...AUDITORS, persons: ['person'] },
    SignedIn: { ...AUDITORS, persons: ['person'] },
    SignedOut: { ...AUDITORS, persons: ['person'] },
    MatterDisclosed: AUDITORS,
    RelinkingMoved: { ...OFFICERS, persons: ['person'] },
    PersonClaimed: { ...OFFICERS, persons: ['person'] },
    RelinkingConfirmed: { ...OFFICERS, persons: ['person'] },
    RelinkingStopped: { ...OFFICERS, persons: ['person'] },
    IdentityReplaced: { ...MEMBERS, persons: ['person'] },
  },
  // Only browsers renew a sign-in.
  notCaused: ['SignInRenewed'],

  async walk(town) {
    await invitations(town);
    await namesAndSignIns(town);
    await relinking(town);
  },
};

async function invitations({ zara, oren, apollo, anybody, does, refuses, readsAll }: WatchedTown): Promise<void> {
  const { id, code } = (await does(zara, 'POST /invitations')).body;
  const path = `/invitations/${id as string}`;
  await readsAll(zara, '/invitations', '/my-page');
  await readsAll(apollo, '/invitations');
  const { body } = await does(anybody, `POST ${path}/reading`, { code });
  expect(body).toMatchObject({ invitedBy: FULL_NAMES.zara, purpose: 'member', party: null });
  await refuses('InvitationNotValid', anybody, `POST ${path}/reading`, { code: 'a guess' });
  await does(oren, `DELETE ${path}`);
  await refuses('InvitationRevoked', anybody, `POST ${path}/acceptance`, { code, name: 'Late' });
}

async function namesAndSignIns(town: WatchedTown): Promise<void> {
  const { zara, mira, apollo, does, refuses, personal } = town;
  await does(apollo, `PUT /persons/${apollo.id}/name`, { name: personal('Apollonius Heathcote') });
  await refuses('NotYourName', zara, `PUT /persons/${mira.id}/name`, { name: 'Myra' });

  const operator = await town.operator();
  for (const by of [mira, operator]) await does(by, 'POST /tokens', { person: mira.id });
  await refuses('NotOwnToken', mira, 'POST /tokens', { person: zara.id });
  await refuses('PersonNotLinked', operator, 'POST /tokens', { person: randomUUID() });

  const leaked = await town.applicant(personal('Leaky Cauldwell'));
  await does(leaked, 'DELETE /tokens');
  await refuses('InvalidToken', leaked, 'POST /tokens', { person: leaked.id });
  const { token } = (await does(operator, 'POST /tokens', { person: leaked.id })).body;
  await town.watches('the applicant with a new token', { id: leaked.id, token: token as string });

  const device = 'Firefox on Android';
  const { signIn } = dataOf(await does(mira, 'POST /sign-ins', { person: mira.id, device })) as { signIn: string };
  await refuses('NotOnesSignIn', mira, 'POST /sign-ins', { person: zara.id });
  expect((await does(mira, 'GET /sign-ins')).body).toMatchObject([{ signIn, device }]);
  await does(mira, `DELETE /sign-ins/${signIn}`);
  await refuses('NotSignedIn', mira, `DELETE /sign-ins/${signIn}`);
}

/** The first attempt is stopped, and the second takes effect. */
async function relinking(town: WatchedTown): Promise<void> {
  const { zara, oren, iva, mira, anybody, does, refuses, readsAll } = town;
  const lost = await town.applicant(town.personal('Lostwithiel Fern'));
  const path = `/persons/${lost.id}/relinking`;
  await refuses('StewardRequired', mira, `POST ${path}`);
  await refuses('PersonNotLinked', zara, `POST /persons/${randomUUID()}/relinking`);

  const relinks = async (): Promise<string> => {
    const { code } = (await does(zara, `POST ${path}`)).body;
    await refuses('RelinkingNotValid', anybody, `POST ${path}/claim`, { code: 'x'.repeat(43) });
    const { person: identity, token } = (await does(anybody, `POST ${path}/claim`, { code })).body;
    await refuses('AlreadyLinked', anybody, `POST ${path}/claim`, { code });
    await refuses('AnotherSteward', zara, `POST ${path}/confirmation`, { identity });
    await refuses('NoRelinking', oren, `POST ${path}/confirmation`, { identity: randomUUID() });
    await does(oren, `POST ${path}/confirmation`, { identity });
    await refuses('RelinkingUnderWay', zara, `POST ${path}`);
    return token as string;
  };
  await relinks();
  await readsAll(iva, '/relinkings', '/relinkings?limit=1');
  await readsAll(lost, '/disclosures', '/disclosures?matter=relinking&limit=1', '/relinkings', '/my-page');
  await does(lost, `DELETE ${path}`);
  await refuses('NoRelinking', lost, `DELETE ${path}`);
  const token = await relinks();
  await town.passes({ days: 7 });
  await town.watches('the relinked applicant', { id: lost.id, token });
}
