// A temporary protocol: its end is announced, and a member can propose to renew it.
import { describe, expect, test } from '@jest/globals';
import { charter, type CharterEvent } from '#community';
import { proposalFold, type Proposal } from '#governance/proposal-state/proposal.ts';
import { renewalDecider, sunsetDecider, sunsetAnnouncementProcess } from '#governance/proposals/renewal.ts';
import { protocolStatusView } from '#governance/protocol-status/protocol-status.view.ts';
import { after, derivedId } from '#kernel';
import { COMMAND, folded, given, NOON } from '../../support/given.ts';
import { drafted, enacted, ILMARI, inForce, measure, member, outsider, P, passed, text } from '../village.ts';

const UNTIL = after(NOON, { days: 200 });
const forATime = (until = UNTIL): CharterEvent =>
  ({ ...enacted(P, 2), data: { ...enacted(P, 2).data, until } }) as CharterEvent;
const announced: CharterEvent = {
  type: 'SunsetAnnounced',
  data: { protocol: measure.protocol, proposal: P, until: UNTIL },
};

describe('the end of a protocol', () => {
  test('is announced once, thirty days ahead, or in the last third of a short term', () => {
    const run = { command: 'AnnounceSunset', body: { protocol: measure.protocol } };
    given(sunsetAnnouncementProcess, forATime()).thenRuns(measure.protocol, run, after(NOON, { days: 170 }));
    given(sunsetAnnouncementProcess, forATime(after(NOON, { days: 9 }))).thenRuns(
      measure.protocol,
      run,
      after(NOON, { days: 6 }),
    );
    for (const over of [announced, enacted('newer', 3)]) given(sunsetAnnouncementProcess, forATime(), over).thenOwed();
    given(sunsetAnnouncementProcess, enacted(P, 2)).thenOwed();
  });

  test('is recorded, and shown on the protocol’s page', () => {
    given(sunsetDecider, inForce, forATime()).when('AnnounceSunset', { protocol: measure.protocol }).then(announced);
    given(sunsetDecider, inForce, enacted(P, 2))
      .when('AnnounceSunset', { protocol: measure.protocol })
      .thenRefused('ProtocolNotInForce');
    given(protocolStatusView, forATime(), announced).thenRow('protocol', measure.protocol, {
      until: UNTIL,
      announcedAt: NOON,
    });
    given(protocolStatusView, forATime(), announced, enacted('newer', 3)).thenRow('protocol', measure.protocol, {
      until: null,
      announcedAt: null,
    });
  });
});

describe('a renewal', () => {
  const renew = (
    self: readonly CharterEvent[],
    before: Proposal = folded(proposalFold, ...passed),
    membership = member,
  ) =>
    given(renewalDecider, {
      charter: folded(charter, ...self),
      membership,
      before,
      unregistered: [],
      uncatalogued: [],
      concerned: { persons: {}, parties: {} },
    }).when('RenewProtocol', { protocol: measure.protocol, until: after(NOON, { days: 400 }) }, { actor: ILMARI });

  test('is a draft with the current text and clauses and a new term, and names what it renews', () => {
    renew([...inForce, forATime()]).then({
      type: 'ProposalDrafted',
      data: {
        proposal: derivedId(COMMAND),
        proposer: ILMARI,
        writtenAgainst: 2,
        renews: P,
        ...text,
        measure: { ...measure, until: after(NOON, { days: 400 }) },
      },
    });
  });

  test('keeps the text’s origin if it came from another community', () => {
    const origin = { community: 'Mossgate', protocol: 'moss', textHash: 'a'.repeat(64) };
    const before = folded(
      proposalFold,
      drafted(ILMARI, 1, { ...text, measure: { ...measure, origin } }),
      ...passed.slice(1),
    );
    expect(renew([...inForce, forATime()], before).decision).toMatchObject({
      accepted: true,
      events: [{ data: { measure: { origin } } }],
    });
  });

  test('can be proposed by any member, for a protocol in force', () => {
    renew(inForce).thenRefused('ProtocolNotInForce');
    renew([...inForce, forATime()], undefined, outsider).thenRefused('MembersOnly');
    expect(renew([...inForce, enacted(P, 2)]).decision.accepted).toBe(true);
  });
});
