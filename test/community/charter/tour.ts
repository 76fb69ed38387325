// A tour of founding a community, and of the measures that change its charter.
import { randomUUID } from 'node:crypto';
import { expect } from '@jest/globals';
import { call, dataOf } from '../../support/requests.ts';
import { FULL_NAMES } from '../../support/town-with-cast.ts';
import { join, TestTown, townsperson, type Invitation } from '../../support/town.ts';
import { DECISION_READERS, EVERYBODY, OFFICERS } from '../../tours/sight.ts';
import type { CastTour } from '../../tours/tour.ts';

export const charter: CastTour = {
  sight: {
    CommunityFounded: EVERYBODY,
    FounderInvitationReplaced: OFFICERS,
    CharterAccepted: EVERYBODY,
    CommunityInForce: EVERYBODY,
    ProtocolEnacted: EVERYBODY,
    ProtocolRepealed: EVERYBODY,
    ProtocolEnded: EVERYBODY,
    SunsetAnnounced: EVERYBODY,
    RulesChanged: EVERYBODY,
    CharterTextChanged: EVERYBODY,
    CommunityRenamed: EVERYBODY,
    ResolutionAdopted: DECISION_READERS,
    ResolutionDone: DECISION_READERS,
    ResolutionReopened: DECISION_READERS,
  },

  /** Two seats are not taken in time, and are offered again. */
  async found(simulated, rules) {
    const { url } = simulated.service;
    const send = (method: string, path: string, token?: string, body?: unknown) =>
      call(url, method, path, { token, body });
    const refuses = async (name: string, ...request: Parameters<typeof send>) =>
      expect((await send(...request)).body['name']).toBe(name);
    const replacement = (invitation: string) => `/community/founder-invitations/${invitation}/replacement`;
    const { token = '' } = await simulated.founder();
    const founding = {
      name: 'Rivermouth',
      timeZone: 'Europe/Lisbon',
      language: 'en',
      charterText: 'Ours.',
      founderName: FULL_NAMES.zara,
      founders: 3,
    };

    await refuses('NotFound', 'GET', '/community');
    await refuses('PersonRequired', 'POST', '/community', (await simulated.operator()).token, founding);
    await refuses('InvalidRules', 'POST', '/community', token, { ...founding, rules: { reading: { days: 91 } } });
    await refuses('NotLinked', 'POST', '/charter/acceptance', token, {});
    const founded = await send('POST', '/community', token, {
      ...founding,
      rules: { admission: 1, privateDecisions: false, ...rules, invitation: { minutes: 2 } },
    });
    await refuses('CommunityAlreadyFounded', 'POST', '/community', token, founding);
    const [second, third] = founded.body['invitations'] as [Invitation, Invitation];
    await refuses('SeatStillOffered', 'POST', replacement(second.invitation), token);
    await refuses('CommunityNotInForce', 'POST', '/invitations', token);
    await refuses('CommunityNotInForce', 'POST', '/parties', token, { kind: 'carrier', name: 'Cart' });
    // The founder is linked before the response is sent, but at a later log position than the one it reports.
    const page = await send('GET', `/my-page?waitFor=${await simulated.head()}`, token);
    expect(page.body).toMatchObject({ waiting: { charter: { charterText: 'Ours.' } } });

    await simulated.passes({ minutes: 3 });
    const joinsLate = async ({ invitation, code }: Invitation, name: string) => {
      await refuses('InvitationExpired', 'POST', `/invitations/${invitation}/acceptance`, undefined, { code, name });
      const [again] = (await send('POST', replacement(invitation), token)).body['invitations'] as [Invitation];
      return join(url, again, name);
    };
    const { community, firstFounder } = dataOf(founded) as { community: string; firstFounder: string };
    const founders = [
      townsperson(url, firstFounder, token),
      await joinsLate(second, FULL_NAMES.oren),
      await joinsLate(third, FULL_NAMES.iva),
    ] as const;
    await refuses('FirstFounderOnly', 'POST', replacement(randomUUID()), founders[1].token);
    for (const founder of founders) expect((await send('POST', '/charter/acceptance', founder.token)).status).toBe(200);
    await refuses('CharterAlreadyAccepted', 'POST', '/charter/acceptance', token);
    await refuses('CommunityInForceAlready', 'POST', replacement(randomUUID()), token);
    return new TestTown({ url, simulated }, community, founders);
  },

  async walk(town) {
    const { anybody, mira, zara, does, refuses, approves, readsAll } = town;
    const before = await town.head();
    const rewording = (replaces: string, text: string) => ({ kind: 'change-charter-text', replaces, text });
    const draft = (measure: object) => ({ title: 'Our words', prose: 'They are clearer.', measure });
    await refuses('CharterTextUnchanged', mira, 'POST /proposals', draft(rewording('Ours.', 'Ours.')));
    await refuses('CharterTextOutdated', mira, 'POST /proposals', draft(rewording('Theirs.', 'All ours.')));
    const [resolution, task] = await approves(
      { kind: 'resolution' },
      { kind: 'resolution', once: true },
      { kind: 'change-rules', rules: { token: { days: 60 } } },
      rewording('Ours.', 'All ours.'),
      { kind: 'rename-community', name: 'Rivermouth Commons' },
      { kind: 'adopt-protocol', protocol: 'for-a-while', clauses: [] },
      { kind: 'adopt-protocol', protocol: 'for-a-week', clauses: [], until: town.in({ days: 7 }) },
    );
    await readsAll(
      anybody,
      '/community',
      `/community?asOf=${before}`,
      '/resolutions',
      `/proposals/${resolution}`,
      '/protocols',
    );
    await readsAll(
      anybody,
      ...['', '/history', '/file', '/diff?from=1&to=1'].map((part) => `/protocols/for-a-while${part}`),
    );
    await does(mira, 'POST /protocols/for-a-week/renewal');
    await refuses('StandingResolution', zara, `POST /resolutions/${resolution}/completion`, { note: 'Bought.' });
    await does(zara, `POST /resolutions/${task}/completion`, { note: 'Bought.' });
    await does(zara, `POST /resolutions/${task}/reopening`);
    await approves(
      { kind: 'repeal-protocol', protocol: 'for-a-while' },
      { kind: 'resolution', replaces: resolution },
      { kind: 'resolution', ends: task },
    );
    await refuses('ResolutionNotInForce', mira, 'POST /proposals', draft({ kind: 'resolution', ends: task }));
    await readsAll(anybody, '/resolutions?state=ended', `/proposals/${resolution}`);
    await town.passes({ days: 7 });
  },
};
