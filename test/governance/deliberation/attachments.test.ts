// Files attached to a proposal: each change is a revision, and no other change of the text drops them.
import { describe, expect, test } from '@jest/globals';
import { charter } from '#community';
import { acceptAmendmentDecider } from '#governance/deliberation/accept-amendment.ts';
import { attachmentDecider, attachmentIdOf } from '#governance/deliberation/attachment.ts';
import { textsView } from '#governance/deliberation/texts.view.ts';
import type { ProposedText } from '#governance/proposal-state/measure.ts';
import type { ProposalEvent } from '#governance/proposal-state/proposal.events.ts';
import { proposalFold } from '#governance/proposal-state/proposal.ts';
import { proposalDecider } from '#governance/proposals/proposal.decider.ts';
import { revisionDecider } from '#governance/proposals/revising.ts';
import { contentHash } from '#kernel';
import { folded, given, recorded } from '../../support/given.ts';
import { tablesAfter } from '../../support/memory-tables.ts';
import {
  drafted,
  enacted,
  frozen,
  ILMARI,
  inDeliberation,
  inForce,
  living,
  member,
  NOOR,
  outsider,
  P,
  text,
  ZARA,
} from '../village.ts';

const file = { hash: 'a'.repeat(64), size: 850, mediaType: 'application/pdf' };
const QUOTE = attachmentIdOf(P, file.hash);
const attach = { proposal: P, hash: file.hash, name: 'sealed name' };
const byMember = { charter: living, membership: member, unregistered: [], uncatalogued: [], filing: file };
const overtaken = { ...byMember, charter: folded(charter, ...inForce, enacted('another', 2)) };
const asIlmari = { actor: ILMARI };

const revision = (textRevision: number, written: Partial<ProposedText>, more = {}): ProposalEvent => ({
  type: 'ProposalRevised',
  data: { proposal: P, textRevision, writtenAgainst: 1, admitted: true, ...text, ...written, ...more },
});
const having = (...attachments: string[]) => [...inDeliberation, revision(2, { attachments })];
const added: ProposalEvent = { type: 'AttachmentAdded', data: { ...attach, ...file, attachment: QUOTE } };
const removed = (attachment: string): ProposalEvent => ({
  type: 'AttachmentRemoved',
  data: { proposal: P, attachment },
});

describe('attaching a file', () => {
  test('makes a revision that has neither its name nor its hash', () => {
    given(attachmentDecider, inDeliberation, byMember)
      .when('AttachFile', attach, asIlmari)
      .then(revision(2, { attachments: [QUOTE] }), added);
  });

  test('is refused for a sixth file, unless it replaces one', () => {
    const full = given(attachmentDecider, having('1', '2', '3', '4', '5'), byMember);
    full.when('AttachFile', attach, asIlmari).thenRefused('TooManyAttachments');
    full
      .when('AttachFile', { ...attach, replaces: '2' }, asIlmari)
      .then(revision(3, { attachments: ['1', '3', '4', '5', QUOTE] }), removed('2'), added);
  });

  test('needs a file that is uploaded and not yet attached, and anything it replaces to be there', () => {
    given(attachmentDecider, inDeliberation, { ...byMember, filing: null })
      .when('AttachFile', attach, asIlmari)
      .thenRefused('EvidenceNotFiled');
    given(attachmentDecider, having(QUOTE), byMember)
      .when('AttachFile', attach, asIlmari)
      .thenRefused('AttachedAlready');
    given(attachmentDecider, inDeliberation, byMember)
      .when('AttachFile', { ...attach, replaces: '2' }, asIlmari)
      .thenRefused('NoSuchAttachment');
  });
});

describe.each([
  ['AttachFile', attach],
  ['RemoveAttachment', { proposal: P, attachment: '1' }],
] as const)('%s', (name, command) => {
  test('is for the proposer, while still a member', () => {
    given(attachmentDecider, having('1'), byMember).when(name, command, { actor: ZARA }).thenRefused('NotTheProposer');
    given(attachmentDecider, having('1'), { ...byMember, membership: outsider })
      .when(name, command, asIlmari)
      .thenRefused('MembersOnly');
  });

  test('is refused from the freeze on, and while the text needs a rebase', () => {
    given(attachmentDecider, having('1'), frozen(), byMember).when(name, command, asIlmari).thenRefused('WrongPhase');
    given(attachmentDecider, having('1'), overtaken).when(name, command, asIlmari).thenRefused('NeedsRebase');
  });
});

test('removing the last file gives the text its old hash again', () => {
  given(attachmentDecider, having(QUOTE), byMember)
    .when('RemoveAttachment', { proposal: P, attachment: QUOTE }, asIlmari)
    .then(revision(3, {}), removed(QUOTE));
  const events = [drafted(), revision(2, { attachments: [QUOTE] }), revision(3, {})];
  const hashes = [...tablesAfter(textsView, recorded(events)).revision.scan()].map(({ textHash }) => textHash);
  expect(hashes).toEqual([text, { ...text, attachments: [QUOTE] }, text].map((one) => contentHash(one)));
});

describe('the files stay', () => {
  const anew = { ...text, title: 'Moss and ferns stay' };
  const kept = { ...anew, attachments: [QUOTE] };

  test('in a revision, which must still change something', () => {
    const attached = given(revisionDecider, having(QUOTE), byMember);
    attached.when('ReviseProposal', { proposal: P, ...anew }, asIlmari).then(revision(3, kept));
    attached.when('ReviseProposal', { proposal: P, ...text }, asIlmari).thenRefused('TextUnchanged');
  });

  test('when an amendment is accepted', () => {
    const amendment = { status: 'open' as const, amendment: 'a', proposal: P, author: NOOR, against: 2, text: anew };
    given(acceptAmendmentDecider, having(QUOTE), { ...byMember, amendment })
      .when('AcceptAmendment', { proposal: P, amendment: 'a' }, asIlmari)
      .then(revision(3, kept, { amendment: { amendment: 'a', author: NOOR } }));
  });

  test('in a rebase', () => {
    given(proposalDecider, having(QUOTE), overtaken)
      .when('RebaseProposal', { proposal: P, ...anew, writtenAgainst: 2 }, asIlmari)
      .then({ type: 'ProposalRebased', data: { proposal: P, writtenAgainst: 2, ...kept } });
  });

  test('after a takeover', () => {
    const takenOver: ProposalEvent = {
      type: 'ProposalTakenOver',
      data: { proposal: P, proposer: NOOR, before: ILMARI },
    };
    expect(folded(proposalFold, ...having(QUOTE), takenOver)).toMatchObject({ text: { attachments: [QUOTE] } });
  });
});
