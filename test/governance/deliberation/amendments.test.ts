// Amendments: another text against the one that there is, taken over by the proposer or not; it lapses when there is nothing left to amend.
import { describe, expect, test } from '@jest/globals';
import { charter } from '#community';
import { acceptAmendmentDecider } from '#governance/deliberation/accept-amendment.ts';
import { amendmentDecider, amendment, type AmendmentEvent } from '#governance/deliberation/amendment.ts';
import {
  findAmendmentWithDiff,
  amendmentsAwaiting,
  listAmendments,
} from '#governance/deliberation/amendments.queries.ts';
import { amendmentsView } from '#governance/deliberation/amendments.view.ts';
import { textsView } from '#governance/deliberation/texts.view.ts';
import type { ProposedText } from '#governance/proposal-state/measure.ts';
import type { ProposalEvent } from '#governance/proposal-state/proposal.events.ts';
import { proposalFold } from '#governance/proposal-state/proposal.ts';
import { protocolStatusView } from '#governance/protocol-status/protocol-status.view.ts';
import { derivedId, type Event } from '#kernel';
import { COMMAND, folded, given, recorded, type Past } from '../../support/given.ts';
import { tablesAfter } from '../../support/memory-tables.ts';
import {
  clause,
  drafted,
  enacted,
  frozen,
  ILMARI,
  inDeliberation,
  inForce,
  inVoting,
  living,
  measure,
  member,
  NOOR,
  outsider,
  P,
  submitted,
  text,
  ZARA,
} from '../village.ts';

const A = derivedId(COMMAND);
const better: ProposedText = { ...text, title: 'Moss and ferns stay' };
const it = { amendment: A, proposal: P };
const by = { ...it, author: NOOR };
const proposed: AmendmentEvent = { type: 'AmendmentProposed', data: { ...by, against: 1, ...better } };
const withdrawn: AmendmentEvent = { type: 'AmendmentWithdrawn', data: by };
const rejected: AmendmentEvent = { type: 'AmendmentRejected', data: { ...by, reason: 'sealed' } };
const accepted: ProposalEvent = {
  type: 'ProposalRevised',
  data: {
    proposal: P,
    textRevision: 2,
    writtenAgainst: 1,
    admitted: true,
    ...better,
    amendment: { amendment: A, author: NOOR },
  },
};
const drafting = {
  charter: living,
  membership: member,
  unregistered: [],
  uncatalogued: [],
  concerned: { persons: {}, parties: {} },
};
const on = (events: readonly Past<ProposalEvent>[] = inDeliberation) => ({
  ...drafting,
  proposal: folded(proposalFold, ...events),
});
const asNoor = { actor: NOOR };
const asIlmari = { actor: ILMARI };
const propose = (of: ProposedText = better, against = 1) => ({ proposal: P, against, ...of });

describe('an amendment', () => {
  test('is proposed by another member, against the current text, during deliberation', () => {
    given(amendmentDecider, on()).when('ProposeAmendment', propose(), asNoor).then(proposed);
    given(amendmentDecider, on()).when('ProposeAmendment', propose(), asIlmari).thenRefused('OwnProposal');
    given(amendmentDecider, { ...on(), membership: outsider })
      .when('ProposeAmendment', propose(), asNoor)
      .thenRefused('MembersOnly');
    given(amendmentDecider, on([])).when('ProposeAmendment', propose(), asNoor).thenRefused('NoSuchProposal');
    given(amendmentDecider, on([drafted(), submitted]))
      .when('ProposeAmendment', propose(), asNoor)
      .thenRefused('WrongPhase', { phase: 'submitted' });
    given(amendmentDecider, on(inVoting))
      .when('ProposeAmendment', propose(), asNoor)
      .thenRefused('WrongPhase', { phase: 'voting' });
    given(amendmentDecider, on([...inDeliberation, accepted]))
      .when('ProposeAmendment', propose(text), asNoor)
      .thenRefused('AmendmentOutdated', { against: 1, textRevision: 2 });
  });

  test('must be a different text on the same matter, and valid as a draft', () => {
    given(amendmentDecider, on()).when('ProposeAmendment', propose(text), asNoor).thenRefused('TextUnchanged');
    given(amendmentDecider, on())
      .when('ProposeAmendment', propose({ ...text, measure: { kind: 'resolution' } }), asNoor)
      .thenRefused('AnotherMatter');
    given(amendmentDecider, on())
      .when('ProposeAmendment', propose({ ...text, measure: { ...measure, clauses: [clause, clause] } }), asNoor)
      .thenRefused('ClauseIdTwice');
    const moved = { ...on(), charter: folded(charter, ...inForce, enacted('rival', 2)) };
    given(amendmentDecider, moved).when('ProposeAmendment', propose(), asNoor).thenRefused('NeedsRebase');
  });

  test('can be withdrawn by its author or rejected by the proposer, once', () => {
    given(amendmentDecider, proposed, on()).when('WithdrawAmendment', it, asNoor).then(withdrawn);
    given(amendmentDecider, proposed, on()).when('WithdrawAmendment', it, asIlmari).thenRefused('NotTheAmender');
    given(amendmentDecider, proposed, on())
      .when('RejectAmendment', { ...it, reason: 'sealed' }, asIlmari)
      .then(rejected);
    given(amendmentDecider, proposed, on())
      .when('RejectAmendment', { ...it, reason: 'sealed' }, asNoor)
      .thenRefused('NotTheProposer');
    given(amendmentDecider, proposed, withdrawn, on())
      .when('RejectAmendment', { ...it, reason: 'sealed' }, asIlmari)
      .thenRefused('AmendmentSettled', { state: 'withdrawn' });
    given(amendmentDecider, proposed, rejected, on())
      .when('WithdrawAmendment', it, asNoor)
      .thenRefused('AmendmentSettled', { state: 'rejected' });
    given(amendmentDecider, on()).when('WithdrawAmendment', it, asNoor).thenRefused('NoSuchAmendment');
    given(amendmentDecider, proposed, on())
      .when('WithdrawAmendment', { ...it, proposal: 'another' }, asNoor)
      .thenRefused('NoSuchAmendment');
  });

  test('lapses once the text changes or is frozen, and later actions on it are refused', () => {
    given(amendmentDecider, proposed, on([...inDeliberation, accepted]))
      .when('WithdrawAmendment', it, asNoor)
      .thenRefused('AmendmentOutdated');
    given(amendmentDecider, proposed, on([...inDeliberation, accepted]))
      .when('RejectAmendment', { ...it, reason: 'x' }, asIlmari)
      .thenRefused('AmendmentOutdated');
    given(amendmentDecider, proposed, on([...inDeliberation, frozen()]))
      .when('RejectAmendment', { ...it, reason: 'x' }, asIlmari)
      .thenRefused('WrongPhase');
  });
});

describe('accepting an amendment', () => {
  const open = { ...drafting, amendment: folded(amendment, proposed) };

  test('makes it the next revision of the text, credited to its author', () => {
    given(acceptAmendmentDecider, inDeliberation, open).when('AcceptAmendment', it, asIlmari).then(accepted);
  });

  test('is done by the proposer, and only while the amendment is open', () => {
    given(acceptAmendmentDecider, inDeliberation, open)
      .when('AcceptAmendment', it, { actor: ZARA })
      .thenRefused('NotTheProposer');
    given(acceptAmendmentDecider, inDeliberation, { ...open, membership: outsider })
      .when('AcceptAmendment', it, asIlmari)
      .thenRefused('MembersOnly');
    given(acceptAmendmentDecider, inDeliberation, { ...open, amendment: folded(amendment, proposed, withdrawn) })
      .when('AcceptAmendment', it, asIlmari)
      .thenRefused('AmendmentSettled');
    given(acceptAmendmentDecider, inDeliberation, { ...open, amendment: amendment.initial })
      .when('AcceptAmendment', it, asIlmari)
      .thenRefused('NoSuchAmendment');
    given(acceptAmendmentDecider, inDeliberation, open)
      .when('AcceptAmendment', { ...it, proposal: 'another' }, asIlmari)
      .thenRefused('NoSuchAmendment');
    given(acceptAmendmentDecider, open).when('AcceptAmendment', it, asIlmari).thenRefused('NoSuchProposal');
  });

  test('happens once, and not after the freeze', () => {
    given(acceptAmendmentDecider, inDeliberation, accepted, open)
      .when('AcceptAmendment', it, asIlmari)
      .thenRefused('AmendmentOutdated', { against: 1, textRevision: 2 });
    given(acceptAmendmentDecider, inDeliberation, frozen(), open)
      .when('AcceptAmendment', it, asIlmari)
      .thenRefused('WrongPhase');
  });

  test('requires a rebase if the charter has changed since', () => {
    given(acceptAmendmentDecider, inDeliberation, {
      ...open,
      charter: folded(charter, ...inForce, enacted('rival', 2)),
    })
      .when('AcceptAmendment', it, asIlmari)
      .thenRefused('NeedsRebase');
  });
});

describe('an amendment’s record', () => {
  const secrets = { open: (sealed: string) => `(${sealed})` };
  const shown = (...past: readonly Past<Event>[]) => {
    const amendments = tablesAfter(amendmentsView, recorded(past));
    const proposals = tablesAfter(protocolStatusView, recorded(past));
    const texts = tablesAfter(textsView, recorded(past));
    const [row] = listAmendments(amendments, proposals, secrets, P, {}).rows;
    return {
      row,
      one: findAmendmentWithDiff(amendments, proposals, texts, secrets, it),
      waiting: amendmentsAwaiting(amendments, proposals, ILMARI, 10).length,
    };
  };
  const revised: ProposalEvent = {
    type: 'ProposalRevised',
    data: { proposal: P, textRevision: 2, writtenAgainst: 1, admitted: true, ...text, title: 'Otherwise' },
  };

  test('shows its outcome, and is a task for the proposer only while it is open', () => {
    const past: readonly Past<Event>[] = [...inDeliberation, proposed];
    expect(shown(...past)).toMatchObject({ row: { state: 'open', reason: null }, waiting: 1 });
    expect(shown(...past, accepted)).toMatchObject({ row: { state: 'accepted', into: 2 }, waiting: 0 });
    expect(shown(...past, rejected)).toMatchObject({ row: { state: 'rejected', reason: '(sealed)' }, waiting: 0 });
    expect(shown(...past, withdrawn)).toMatchObject({ row: { state: 'withdrawn' }, waiting: 0 });
    expect(shown(...past, revised)).toMatchObject({ row: { state: 'lapsed' }, waiting: 0 });
    expect(shown(...past, frozen())).toMatchObject({ row: { state: 'lapsed' }, waiting: 0 });
    expect(shown(...past, { type: 'ProposalWithdrawn', data: { proposal: P, admitted: true } })).toMatchObject({
      row: { state: 'lapsed' },
      waiting: 0,
    });
  });

  test('is compared with the text it amended, even if the text has changed since', () => {
    const { one } = shown(...inDeliberation, proposed, revised);
    expect(one).toMatchObject({ added: 1, removed: 1 });
    expect(one?.diff.split('\n')).toEqual(expect.arrayContaining(['-Moss stays', '+Moss and ferns stay']));
  });

  test('says when the amendment would change how the vote is held', () => {
    const { one } = shown(...inDeliberation, {
      type: 'AmendmentProposed',
      data: { ...by, against: 1, ...text, topic: 'moss', privacy: 'secret' },
    });
    expect(one).toMatchObject({
      added: 2,
      removed: 0,
      diff: expect.stringContaining('+topic: moss\n+privacy: secret'),
    });
  });
});
