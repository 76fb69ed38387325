// Revising a proposal before its freeze. Every text is numbered, stays readable, and can be compared line by line.
import { describe, expect, test } from '@jest/globals';
import { charter, FOUNDING_RULES, PUBLIC, type CharterEvent } from '#community';
import { diffNumberedTexts } from '#governance/deliberation/text-diff.ts';
import {
  diffProtocolVersions,
  listProtocolVersions,
  diffRevisions,
  findVisibleRevision,
  listVisibleRevisions,
} from '#governance/deliberation/texts.queries.ts';
import { textsView } from '#governance/deliberation/texts.view.ts';
import type { Measure, ProposedText } from '#governance/proposal-state/measure.ts';
import type { ProposalEvent } from '#governance/proposal-state/proposal.events.ts';
import { proposalDecider } from '#governance/proposals/proposal.decider.ts';
import { revisionDecider } from '#governance/proposals/revising.ts';
import { contentHash, type Viewer } from '#kernel';
import { folded, given, NOON, recorded } from '../../support/given.ts';
import { tablesAfter } from '../../support/memory-tables.ts';
import {
  admittedBy,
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
  needsRebase,
  outsider,
  P,
  passed,
  rebased,
  steward,
  submitted,
  text,
  ZARA,
} from '../village.ts';

const byMember = { charter: living, membership: member, unregistered: [], uncatalogued: [] };
const asIlmari = { actor: ILMARI };
const anew: ProposedText = { title: 'Moss and ferns stay', prose: text.prose, measure };
const revision = (textRevision: number, admitted: boolean, written = anew, writtenAgainst = 1): ProposalEvent => ({
  type: 'ProposalRevised',
  data: { proposal: P, textRevision, writtenAgainst, admitted, ...written },
});
const revise = (written = anew) => ({ proposal: P, ...written });

describe('a revision', () => {
  test('replaces the text while it is a draft, submitted or in deliberation, and gets the next number', () => {
    given(revisionDecider, drafted(), byMember).when('ReviseProposal', revise(), asIlmari).then(revision(2, false));
    given(revisionDecider, drafted(), submitted, byMember)
      .when('ReviseProposal', revise(), asIlmari)
      .then(revision(2, false));
    given(revisionDecider, inDeliberation, byMember).when('ReviseProposal', revise(), asIlmari).then(revision(2, true));
    given(revisionDecider, inDeliberation, revision(2, true), byMember)
      .when('ReviseProposal', revise(text), asIlmari)
      .then(revision(3, true, text));
    given(revisionDecider, passed, needsRebase(2), rebased(2), {
      ...byMember,
      charter: folded(charter, ...inForce, enacted('a', 2)),
    })
      .when('ReviseProposal', revise(), asIlmari)
      .then(revision(3, true, anew, 2));
  });

  test('is refused from the freeze on', () => {
    given(revisionDecider, inDeliberation, frozen(), byMember)
      .when('ReviseProposal', revise(), asIlmari)
      .thenRefused('WrongPhase', { phase: 'frozen' });
    given(revisionDecider, inVoting, byMember)
      .when('ReviseProposal', revise(), asIlmari)
      .thenRefused('WrongPhase', { phase: 'voting' });
    given(revisionDecider, passed, needsRebase(2), byMember)
      .when('ReviseProposal', revise(), asIlmari)
      .thenRefused('WrongPhase', { phase: 'needs-rebase' });
  });

  test('must come from the proposer, while still a member, and differ from the previous text', () => {
    given(revisionDecider, byMember).when('ReviseProposal', revise(), asIlmari).thenRefused('NoSuchProposal');
    given(revisionDecider, inDeliberation, { ...byMember, membership: steward })
      .when('ReviseProposal', revise(), { actor: ZARA })
      .thenRefused('NotTheProposer');
    given(revisionDecider, inDeliberation, { ...byMember, membership: outsider })
      .when('ReviseProposal', revise(), asIlmari)
      .thenRefused('MembersOnly');
    given(revisionDecider, inDeliberation, byMember)
      .when('ReviseProposal', revise(text), asIlmari)
      .thenRefused('TextUnchanged');
  });

  test('can change the subject before admission, but not after it', () => {
    const words: ProposedText = { ...text, measure: { kind: 'resolution' } };
    given(revisionDecider, drafted(), submitted, byMember)
      .when('ReviseProposal', revise(words), asIlmari)
      .then(revision(2, false, words));
    given(revisionDecider, inDeliberation, byMember)
      .when('ReviseProposal', revise(words), asIlmari)
      .thenRefused('AnotherMatter', { proposed: 'adopt-protocol, protocol moss-stays' });
  });

  test('must say which charter it was written against if it now affects something in force, like a draft', () => {
    const words: ProposedText = { ...text, measure: { kind: 'resolution' } };
    const there = { ...byMember, charter: folded(charter, ...inForce, enacted('a', 2)) };
    given(revisionDecider, drafted(ILMARI, 2, words), there)
      .when('ReviseProposal', revise(), asIlmari)
      .thenRefused('CharterRevisionRequired', { revision: 2 });
    given(revisionDecider, drafted(ILMARI, 2, words), there)
      .when('ReviseProposal', { ...revise(), writtenAgainst: 2 }, asIlmari)
      .then(revision(2, false, anew, 2));
  });

  test('has its measure validated like a draft’s', () => {
    const twice: Measure = { ...measure, clauses: [clause, clause] };
    given(revisionDecider, drafted(), byMember)
      .when('ReviseProposal', revise({ ...text, measure: twice }), asIlmari)
      .thenRefused('ClauseIdTwice');
    given(revisionDecider, drafted(), { ...byMember, unregistered: ['x'] })
      .when('ReviseProposal', revise(), asIlmari)
      .thenRefused('PartyNotRegistered');
    given(revisionDecider, drafted(), byMember)
      .when('ReviseProposal', revise({ ...text, measure: { ...measure, until: NOON } }), asIlmari)
      .thenRefused('SunsetTooEarly');
  });

  test('never silently overwrites what has come into force since; in deliberation that needs a rebase', () => {
    const moved = { ...byMember, charter: folded(charter, ...inForce, enacted('rival', 2)) };
    given(revisionDecider, inDeliberation, moved)
      .when('ReviseProposal', revise(), asIlmari)
      .thenRefused('NeedsRebase', { touched: 'protocol moss-stays', movedTo: 2 });
    // Editing a draft keeps its old charter revision, unless the author names a newer one.
    given(revisionDecider, drafted(), moved)
      .when('ReviseProposal', revise(), asIlmari)
      .then(revision(2, false, anew, 1));
    given(revisionDecider, drafted(), moved)
      .when('ReviseProposal', { ...revise(), writtenAgainst: 2 }, asIlmari)
      .then(revision(2, false, anew, 2));
    given(revisionDecider, drafted(), moved)
      .when('ReviseProposal', { ...revise(), writtenAgainst: 1 }, asIlmari)
      .thenRefused('NeedsRebase', { movedTo: 2 });
    given(revisionDecider, drafted(), moved)
      .when('ReviseProposal', { ...revise(), writtenAgainst: 3 }, asIlmari)
      .thenRefused('NoSuchCharterRevision', { revision: 2 });
  });

  test('keeps its topic in the freeze and in the view', () => {
    const about = { ...anew, topic: 'trade' };
    const written: ProposalEvent = {
      type: 'ProposalRevised',
      data: { proposal: P, textRevision: 2, writtenAgainst: 1, admitted: true, ...about },
    };
    const rules = { ...FOUNDING_RULES, delegation: { allowed: true, topics: ['trade'] } };
    const charterNow = folded(charter, ...inForce, {
      type: 'RulesChanged',
      data: { proposal: 'r', rules, charterRevision: 2 },
    });
    const { decision } = given(proposalDecider, inDeliberation, written, {
      ...byMember,
      charter: charterNow,
      membership: steward,
    }).when('FreezeProposal', { proposal: P, textRevision: 2 }, { actor: ZARA });
    expect(decision).toMatchObject({
      accepted: true,
      events: [{ data: { textHash: contentHash(about), delegation: { topic: 'trade' } } }],
    });
    const tables = tablesAfter(textsView, recorded<ProposalEvent>([...inDeliberation, written]));
    expect(findVisibleRevision(tables, insider, P, 2)).toMatchObject({ textHash: contentHash(about) });
  });

  test('is identified in the freeze by its number and hash', () => {
    const { decision } = given(proposalDecider, inDeliberation, revision(2, true), {
      ...byMember,
      membership: steward,
    }).when('FreezeProposal', { proposal: P, textRevision: 2 }, { actor: ZARA });
    expect(decision).toMatchObject({
      accepted: true,
      events: [{ data: { textRevision: 2, textHash: contentHash(anew) } }],
    });
  });
});

const anybody = PUBLIC;
const insider: Viewer = { person: ZARA, linked: true, member: true, roles: ['member'], parties: [] };

describe('the texts of a proposal', () => {
  const past: ProposalEvent[] = [
    drafted(),
    revision(2, false),
    submitted,
    revision(3, false, text),
    admittedBy(),
    revision(4, true),
    frozen(),
  ];
  const tables = tablesAfter(textsView, recorded(past));

  test('are all readable by members, and by everybody from the admitted text on', () => {
    const numbers = (viewer: Viewer) => listVisibleRevisions(tables, viewer, P, {}).rows.map((row) => row.revision);
    expect(numbers(insider)).toEqual([1, 2, 3, 4]);
    expect(numbers(anybody)).toEqual([3, 4]);
    expect(findVisibleRevision(tables, anybody, P, 2)).toBeUndefined();
    expect(findVisibleRevision(tables, insider, P, 2)).toMatchObject({
      title: anew.title,
      textHash: contentHash(anew),
      frozenAt: null,
    });
    expect(findVisibleRevision(tables, insider, P, 5)).toBeUndefined();
  });

  test('say which of them a freeze fixed', () => {
    expect(listVisibleRevisions(tables, insider, P, {}).rows.map(({ frozenAt }) => frozenAt)).toEqual([
      null,
      null,
      null,
      NOON,
    ]);
  });

  test('continue with the next number after a rebase', () => {
    const after = tablesAfter(textsView, recorded([...passed, needsRebase(2), rebased(2, anew)]));
    expect(listVisibleRevisions(after, anybody, P, {}).rows).toMatchObject([
      { revision: 1, frozenAt: NOON },
      { revision: 2, frozenAt: null, writtenAgainst: 2 },
    ]);
  });

  test('are compared line by line', () => {
    const [from, to] = [3, 4].map((number) => findVisibleRevision(tables, anybody, P, number));
    if (!from || !to) throw new Error('a text is missing');
    const diff = diffRevisions(from, to);
    expect(diff).toMatchObject({ from: 3, to: 4, added: 1, removed: 1 });
    expect(diff.diff.split('\n')).toEqual(expect.arrayContaining(['-Moss stays', '+Moss and ferns stay']));
  });
});

describe('a diff', () => {
  const of = (revision: number, prose: string, does: object = {}) => ({ revision, title: 'T', prose, does });

  test('between a text and itself is empty, whatever the order of the measure’s properties', () => {
    expect(diffNumberedTexts(of(1, 'x', { a: 1, b: 2 }), of(2, 'x', { b: 2, a: 1 }))).toEqual({
      from: 1,
      to: 2,
      added: 0,
      removed: 0,
      diff: '',
    });
  });

  test('shows a change in the vote’s secrecy', () => {
    const diff = diffNumberedTexts(
      { ...of(1, 'x'), topic: 'trade', privacy: 'secret' },
      { ...of(2, 'x'), topic: 'trade', privacy: null },
    );
    expect(diff).toMatchObject({ added: 0, removed: 1, diff: expect.stringContaining('-privacy: secret') });
  });

  test('shows the measure as canonical JSON, one value per line', () => {
    const diff = diffNumberedTexts(
      of(1, 'x', { quota: { n: 1, d: 3 } }),
      of(2, 'x', { quota: { n: 1, d: 2 } }),
    ).diff.split('\n');
    expect(diff.filter((line) => /^[-+] /.test(line))).toEqual(['-    "d": 3,', '+    "d": 2,']);
  });

  test('of two very different texts shows the whole of one as removed, and the other as added', () => {
    const lines = (word: string) => Array.from({ length: 20_000 }, (_, n) => `${word}${n}`).join('\n');
    const { added, removed } = diffNumberedTexts(of(1, lines('a')), of(2, lines('b')));
    expect([added, removed].every((count) => count >= 20_000)).toBe(true);
  });
});

describe('the history of a protocol', () => {
  const until = '2027-01-01T00:00:00.000Z';
  const other: CharterEvent = {
    type: 'ProtocolEnacted',
    data: {
      proposal: 'second',
      protocol: measure.protocol,
      title: 'Moss stays here',
      prose: text.prose,
      clauses: [],
      until,
      charterRevision: 3,
    },
  };
  const past: CharterEvent[] = [
    enacted('first', 2),
    other,
    { type: 'ProtocolEnded', data: { proposal: 'second', protocol: measure.protocol, charterRevision: 4 } },
    enacted('third', 5),
    { type: 'ProtocolRepealed', data: { proposal: 'fourth', protocol: measure.protocol, charterRevision: 6 } },
    enacted('fifth', 7),
    enacted('elsewhere', 8, 'ferns'),
  ];
  const tables = tablesAfter(textsView, recorded(past));

  test('has every text that was ever in force: since when, until when, and by which votes', () => {
    const { rows } = listProtocolVersions(tables, measure.protocol, {});
    expect(
      rows.map(({ revision, proposal, from, endedFrom, ending, endedBy }) => [
        revision,
        proposal,
        from,
        endedFrom,
        ending,
        endedBy,
      ]),
    ).toEqual([
      [1, 'first', 1, 2, 'replaced', 'second'],
      [2, 'second', 2, 3, 'ended', null],
      [3, 'third', 4, 5, 'repealed', 'fourth'],
      [4, 'fifth', 6, null, null, null],
    ]);
  });

  test('compares two texts: their wording, what they enforce, and their end dates', () => {
    const diff = diffProtocolVersions(tables, measure.protocol, 1, 2)?.diff ?? '';
    for (const line of ['-Moss stays', '+Moss stays here', '+  "clauses": [],', `+  "until": "${until}"`])
      expect(diff.split('\n')).toContain(line);
    expect(diffProtocolVersions(tables, measure.protocol, 1, 3)).toMatchObject({ added: 0, removed: 0, diff: '' });
    expect(diffProtocolVersions(tables, measure.protocol, 1, 9)).toBeUndefined();
  });
});
