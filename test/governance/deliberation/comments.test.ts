// Comments: made by members, kept with every text, hidden with a reason and appealed; and who can read what of them.
import { describe, expect, test } from '@jest/globals';
import { membership, PUBLIC } from '#community';
import { comment, commentDecider, type CommentEvent } from '#governance/deliberation/comment.ts';
import {
  listAppealsForSteward,
  findCommentWithHistory,
  listComments,
} from '#governance/deliberation/comments.queries.ts';
import { commentsView } from '#governance/deliberation/comments.view.ts';
import type { ProposalEvent } from '#governance/proposal-state/proposal.events.ts';
import { proposalFold } from '#governance/proposal-state/proposal.ts';
import { COMMAND, folded, given, recorded } from '../../support/given.ts';
import { derivedId, type Role, type Viewer } from '#kernel';
import { tablesAfter } from '../../support/memory-tables.ts';
import {
  admitted,
  drafted,
  ILMARI,
  inDeliberation,
  inVoting,
  member,
  NOOR,
  outsider,
  P,
  steward,
  submitted,
  text,
  ZARA,
} from '../village.ts';

const C = derivedId(COMMAND);
const PETRA = '00000005-0000-5000-8000-000000000000';
const on = (events: readonly ProposalEvent[] = inDeliberation, as = member) => ({
  membership: as,
  proposal: folded(proposalFold, ...events),
  representatives: [],
  answered: comment.initial,
});
const bySteward = on(inDeliberation, steward);
const said = { comment: C, proposal: P, author: NOOR, shown: 'public' } as const;
const made: CommentEvent = { type: 'CommentMade', data: { ...said, text: 'sealed' } };
const edited: CommentEvent = { type: 'CommentEdited', data: { ...said, text: 'sealed anew' } };
const hidden: CommentEvent = { type: 'CommentHidden', data: { ...said, by: ZARA, reason: 'Unkind.' } };
const appealed: CommentEvent = { type: 'HidingAppealed', data: { ...said, statement: 'sealed' } };
const restored: CommentEvent = { type: 'CommentRestored', data: { ...said, by: PETRA, reason: 'Plain, not unkind.' } };
const upheld: CommentEvent = { type: 'HidingUpheld', data: { ...said, by: PETRA, reason: 'Unkind.' } };
const withdrawn: CommentEvent = { type: 'CommentWithdrawn', data: said };
const asNoor = { actor: NOOR };
const asZara = { actor: ZARA };
const it = { proposal: P, comment: C };

describe('a comment', () => {
  test('can be made by a member on any proposal, and is shown to everybody who can see the proposal', () => {
    given(commentDecider, on()).when('MakeComment', { proposal: P, text: 'sealed' }, asNoor).then(made);
    given(commentDecider, on(inVoting as readonly ProposalEvent[]))
      .when('MakeComment', { proposal: P, text: 'sealed' }, asNoor)
      .then(made);
    for (const early of [[drafted()], [drafted(), submitted]]) {
      given(commentDecider, on(early))
        .when('MakeComment', { proposal: P, text: 'sealed' }, asNoor)
        .then({ type: 'CommentMade', data: { ...said, shown: 'community', text: 'sealed' } });
    }
    given(commentDecider, on([]))
      .when('MakeComment', { proposal: P, text: 'sealed' }, asNoor)
      .thenRefused('NoSuchProposal');
    given(commentDecider, on(inDeliberation, outsider))
      .when('MakeComment', { proposal: P, text: 'sealed' }, asNoor)
      .thenRefused('MembersOnly');
  });

  test('can reply to another comment on the same proposal', () => {
    const answer = { proposal: P, text: 'sealed', replyTo: 'first' };
    const first = (of: string) =>
      folded(comment, {
        type: 'CommentMade',
        data: { ...said, comment: 'first', proposal: of, text: 'x' },
      });
    given(commentDecider, { ...on(), answered: first(P) })
      .when('MakeComment', answer, asNoor)
      .then({ type: 'CommentMade', data: { ...said, text: 'sealed', replyTo: 'first' } });
    given(commentDecider, { ...on(), answered: first('another') })
      .when('MakeComment', answer, asNoor)
      .thenRefused('NoSuchComment');
    given(commentDecider, on()).when('MakeComment', answer, asNoor).thenRefused('NoSuchComment');
  });

  test('can be edited or withdrawn by its author, until it is withdrawn', () => {
    given(commentDecider, made, on())
      .when('EditComment', { ...it, text: 'sealed anew' }, asNoor)
      .then(edited);
    given(commentDecider, made, on()).when('WithdrawComment', it, asNoor).then(withdrawn);
    given(commentDecider, made, on())
      .when('EditComment', { ...it, text: 'x' }, { actor: ILMARI })
      .thenRefused('NotTheAuthor');
    given(commentDecider, made, on()).when('WithdrawComment', it, { actor: ILMARI }).thenRefused('NotTheAuthor');
    given(commentDecider, made, on(inDeliberation, outsider))
      .when('EditComment', { ...it, text: 'x' }, asNoor)
      .thenRefused('MembersOnly');
    given(commentDecider, made, withdrawn, on())
      .when('EditComment', { ...it, text: 'x' }, asNoor)
      .thenRefused('CommentIsWithdrawn');
    given(commentDecider, made, on())
      .when('WithdrawComment', { ...it, proposal: 'another' }, asNoor)
      .thenRefused('NoSuchComment');
    given(commentDecider, on()).when('WithdrawComment', it, asNoor).thenRefused('NoSuchComment');
  });
});

describe('hiding a comment', () => {
  const hide = { ...it, reason: 'Unkind.' };

  test('is done by an uninvolved steward, with a reason', () => {
    given(commentDecider, made, bySteward).when('HideComment', hide, asZara).then(hidden);
    given(commentDecider, made, on()).when('HideComment', hide, { actor: ILMARI }).thenRefused('StewardRequired');
    given(commentDecider, made, bySteward).when('HideComment', hide, asNoor).thenRefused('NotImpartial');
    given(commentDecider, made, on([drafted(ZARA)], steward))
      .when('HideComment', hide, asZara)
      .thenRefused('NotImpartial');
    const aboutZara = drafted(ILMARI, 1, { ...text, measure: { kind: 'recall-role', person: ZARA, role: 'steward' } });
    given(commentDecider, made, on([aboutZara], steward))
      .when('HideComment', hide, asZara)
      .thenRefused('NotImpartial');
    given(commentDecider, made, hidden, bySteward).when('HideComment', hide, asZara).thenRefused('CommentIsHidden');
    given(commentDecider, made, withdrawn, bySteward)
      .when('HideComment', hide, asZara)
      .thenRefused('CommentIsWithdrawn');
  });

  test('stops the comment from being edited, though it can still be withdrawn', () => {
    given(commentDecider, made, hidden, on())
      .when('EditComment', { ...it, text: 'x' }, asNoor)
      .thenRefused('CommentIsHidden');
    given(commentDecider, made, hidden, on()).when('WithdrawComment', it, asNoor).then(withdrawn);
  });

  test('can be appealed once, by the author', () => {
    const appeal = { ...it, statement: 'sealed' };
    given(commentDecider, made, hidden, on()).when('AppealHiding', appeal, asNoor).then(appealed);
    given(commentDecider, made, hidden, on())
      .when('AppealHiding', appeal, { actor: ILMARI })
      .thenRefused('NotTheAuthor');
    given(commentDecider, made, on()).when('AppealHiding', appeal, asNoor).thenRefused('CommentNotHidden');
    given(commentDecider, made, hidden, appealed, on())
      .when('AppealHiding', appeal, asNoor)
      .thenRefused('AppealedAlready');
    given(commentDecider, made, hidden, appealed, upheld, on())
      .when('AppealHiding', appeal, asNoor)
      .thenRefused('AppealedAlready');
  });

  test('is reviewed by another steward, who restores the comment or upholds the hiding for good', () => {
    const decide = (restore: boolean, reason: string) => ({ ...it, restore, reason });
    const byPetra = { ...bySteward, membership: folded(membership, admitted(PETRA, ['member', 'steward'])) };
    given(commentDecider, made, hidden, appealed, byPetra)
      .when('DecideAppeal', decide(true, 'Plain, not unkind.'), { actor: PETRA })
      .then(restored);
    given(commentDecider, made, hidden, appealed, byPetra)
      .when('DecideAppeal', decide(false, 'Unkind.'), { actor: PETRA })
      .then(upheld);
    given(commentDecider, made, hidden, appealed, bySteward)
      .when('DecideAppeal', decide(false, 'x'), asZara)
      .thenRefused('NotImpartial');
    given(commentDecider, made, hidden, appealed, on())
      .when('DecideAppeal', decide(true, 'x'), { actor: ILMARI })
      .thenRefused('StewardRequired');
    given(commentDecider, made, hidden, byPetra)
      .when('DecideAppeal', decide(true, 'x'), { actor: PETRA })
      .thenRefused('NoAppeal');
    given(commentDecider, made, hidden, appealed, upheld, byPetra)
      .when('DecideAppeal', decide(true, 'x'), { actor: PETRA })
      .thenRefused('NoAppeal');
  });

  test('cannot be repeated for a restored comment, unless its text has changed', () => {
    given(commentDecider, made, hidden, appealed, restored, bySteward)
      .when('HideComment', hide, asZara)
      .thenRefused('RestoredOnAppeal');
    given(commentDecider, made, hidden, appealed, restored, edited, bySteward)
      .when('HideComment', hide, asZara)
      .then(hidden);
  });
});

const viewer = (person: string, ...roles: readonly Role[]): Viewer => ({
  person,
  linked: true,
  member: true,
  roles: ['member', ...roles],
  parties: [],
});
const secrets = { open: (sealed: string) => `(${sealed})` };
const MERA = viewer('mera');

describe('reading a comment', () => {
  const at = (upTo: readonly CommentEvent[], ever: readonly CommentEvent[], who: Viewer) => ({
    asked: tablesAfter(commentsView, recorded(upTo)),
    now: tablesAfter(commentsView, recorded(ever)),
    viewer: who,
    secrets,
  });
  const texts = (upTo: readonly CommentEvent[], ever = upTo, ...who: readonly Viewer[]) =>
    who.map((one) => listComments(at(upTo, ever, one), P, {}).rows.map(({ text }) => text)[0]);
  const all = [PUBLIC, MERA, viewer(NOOR), viewer(ZARA, 'steward'), viewer('anke', 'auditor')];

  test('shows its text to everybody who can see the proposal, and earlier versions to its author and auditors', () => {
    expect(texts([made, edited], [made, edited], ...all)).toEqual(Array.from({ length: 5 }, () => '(sealed anew)'));
    const firstVersionFor = (who: Viewer) =>
      findCommentWithHistory(at([made, edited], [made, edited], who), P, C, {})?.history.rows[0]?.text;
    expect(all.map(firstVersionFor)).toEqual([null, null, '(sealed)', null, '(sealed)']);
    expect(texts([made], [made, edited], MERA, viewer(NOOR))).toEqual(['(sealed anew)', '(sealed)']);
    const early: CommentEvent = { type: 'CommentMade', data: { ...said, shown: 'community', text: 'sealed' } };
    expect(listComments(at([early], [early], PUBLIC), P, {}).rows).toEqual([]);
    expect(findCommentWithHistory(at([early], [early], PUBLIC), P, C, {})).toBeUndefined();
    expect(findCommentWithHistory(at([made], [made], PUBLIC), 'another', C, {})).toBeUndefined();
  });

  test('that is hidden shows who hid it and why, but shows the text only to its author, stewards and auditors', () => {
    for (const past of [
      [made, hidden],
      [made, edited, hidden, appealed],
      [made, hidden, appealed, upheld],
    ]) {
      expect(texts(past, past, ...all).map((text) => text !== null)).toEqual([false, false, true, true, true]);
      expect(listComments(at(past, past, PUBLIC), P, {}).rows).toMatchObject([
        { hiddenBy: ZARA, reason: 'Unkind.', appeal: null },
      ]);
      expect(
        findCommentWithHistory(at(past, past, MERA), P, C, {})?.history.rows.every(({ text }) => text === null),
      ).toBe(true);
    }
    expect(texts([made, hidden, appealed, restored], undefined, ...all).every((text) => text === '(sealed)')).toBe(
      true,
    );
    expect(
      listComments(at([made, hidden, appealed], [made, hidden, appealed], viewer(NOOR)), P, {}).rows,
    ).toMatchObject([{ appeal: '(sealed)' }]);
  });

  test('as of a past moment applies its current visibility', () => {
    expect(texts([made], [made, hidden], ...all).map((text) => text !== null)).toEqual([
      false,
      false,
      true,
      true,
      true,
    ]);
    expect(texts([made, hidden], [made, hidden, appealed, restored], PUBLIC)).toEqual(['(sealed)']);
  });

  test('that was withdrawn shows nothing, even as of the past, except to auditors', () => {
    expect(texts([made], [made, withdrawn], ...all).map((text) => text !== null)).toEqual([
      false,
      false,
      false,
      false,
      true,
    ]);
  });

  test('shows nothing if the author’s key was destroyed', () => {
    const erased = { ...at([made], [made], MERA), secrets: { open: () => undefined } };
    expect(listComments(erased, P, {}).rows).toMatchObject([{ author: NOOR, text: null }]);
  });
});

test('an appeal is a task for stewards who are not involved', () => {
  const tables = tablesAfter(commentsView, recorded([made, hidden, appealed]));
  const waits = (steward: string) => listAppealsForSteward(tables, steward, () => steward === ILMARI, 10).length;
  expect([PETRA, ZARA, NOOR, ILMARI].map(waits)).toEqual([1, 0, 0, 0]);
  expect(
    listAppealsForSteward(
      tablesAfter(commentsView, recorded([made, hidden, appealed, upheld])),
      PETRA,
      () => false,
      10,
    ),
  ).toEqual([]);
});
