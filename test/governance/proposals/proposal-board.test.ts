// Searching and filtering the proposal board, for different readers and past moments, from a real view file.
import { afterAll, describe, expect, test } from '@jest/globals';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { type CharterEvent } from '#community';
import type { Measure } from '#governance/proposal-state/measure.ts';
import type { ProposalEvent } from '#governance/proposal-state/proposal.events.ts';
import { proposalsAwaitingRebase, ownProposalsAwaitingFreeze } from '#governance/protocol-status/awaiting.queries.ts';
import { listProposals, type ProposalQuery } from '#governance/protocol-status/protocol-status.queries.ts';
import { protocolStatusView } from '#governance/protocol-status/protocol-status.view.ts';
import { listVisibleDeadlines } from '#governance/proposals/proposal.deadlines.ts';
import { after, msOf, type Role, type Viewer } from '#kernel';
import { catalogue } from '#registry.ts';
import { layoutOf } from '#engine/runtime/views/layout.ts';
import { ViewFileBuild } from '#engine/runtime/views/view-file.ts';
import { tablesAt, ViewReader } from '#engine/runtime/views/view-reader.ts';
import { at, NOON, recorded } from '../../support/given.ts';
import { tablesAfter } from '../../support/memory-tables.ts';
import { temporaryDirectory } from '../../support/temporary.ts';
import { CLOSES, ILMARI, inVoting, NOOR, ZARA } from '../village.ts';
import { VISITOR } from '../../support/visitor.ts';

const place = temporaryDirectory();
let files = 0;
afterAll(() => place.remove());

const member: Viewer = { person: ZARA, linked: true, member: true, roles: ['member'], parties: [] };
const log = { chainAt: () => 'chain' };

/** Projects the events into a view file, and returns its board as of any position. */
function boardOf(...events: readonly ProposalEvent[]) {
  const path = join(place.path, `${files++}.sqlite`);
  const file = new ViewFileBuild(path, protocolStatusView, layoutOf(protocolStatusView));
  for (const event of recorded<ProposalEvent>(events)) file.writer.apply(event, catalogue);
  file.finish({ position: events.length, chain: 'chain' });
  const reader = new ViewReader(path, protocolStatusView, log);
  const tablesFrom = (position: number) => tablesAt(protocolStatusView, position, () => reader);
  return {
    page: (viewer: Viewer, asked: ProposalQuery, position = events.length) =>
      listProposals(tablesFrom(position), viewer, asked),
    /** The results from all pages. */
    found(viewer: Viewer, asked: ProposalQuery, position = events.length): string[] {
      const keys: string[] = [];
      for (let after: string | undefined; ;) {
        const { rows, next } = listProposals(tablesFrom(position), viewer, {
          ...asked,
          ...(after === undefined ? {} : { after }),
        });
        keys.push(...rows.map(({ key }) => key));
        if (next === undefined) return keys;
        after = next;
      }
    },
    close: () => reader.close(),
  };
}

const adopts = (protocol: string): Measure => ({ kind: 'adopt-protocol', protocol, clauses: [] });
const resolution: Measure = { kind: 'resolution' };
const drafts = (
  proposal: string,
  title: string,
  prose = 'Words.',
  measure: Measure = resolution,
  proposer = ILMARI,
): ProposalEvent => ({
  type: 'ProposalDrafted',
  data: { proposal, proposer, writtenAgainst: 1, title, prose, measure },
});
const submits = (proposal: string): ProposalEvent => ({ type: 'ProposalSubmitted', data: { proposal } });
const admits = (proposal: string): ProposalEvent => ({ type: 'ProposalAdmitted', data: { proposal, by: ZARA } });
const rebases = (proposal: string, title: string): ProposalEvent => ({
  type: 'ProposalRebased',
  data: { proposal, writtenAgainst: 2, title, prose: 'Words.', measure: resolution },
});

test('a calendar includes ongoing votes, however many drafts came after them', () => {
  const later = Array.from({ length: 600 }, (_, n) => drafts(`later-${n}`, 'Another one'));
  const tables = tablesAfter(
    protocolStatusView,
    recorded<ProposalEvent>([...(inVoting as readonly ProposalEvent[]), ...later]),
  );
  for (const viewer of [member, VISITOR])
    expect(listVisibleDeadlines(tables, viewer)).toEqual(
      expect.arrayContaining([expect.objectContaining({ what: 'closes', at: CLOSES })]),
    );
});

describe('a search of the board', () => {
  const board = boardOf(
    drafts('moss', 'Säulen aus Moos', 'Niemand bekommt unser Moos.', adopts('moss-stays')),
    drafts('bridge', 'The bridge at Łódź', 'Repair it before winter.', resolution, NOOR),
    drafts('rules', 'Quicker votes', 'Three days will do.', { kind: 'change-rules', rules: { voting: { days: 3 } } }),
    drafts('garden', '苔の庭', 'A garden.'),
  );
  afterAll(() => board.close());
  const finds = (search: string): string[] => board.found(member, { search });

  test('looks at title, prose and the protocol’s code, without regard to case and accents', () => {
    expect(finds('saulen')).toEqual(['moss']);
    expect(finds('NIEMAND')).toEqual(['moss']);
    expect(finds('moss-stays')).toEqual(['moss']);
    expect(finds('lodz')).toEqual(['bridge']);
    expect(finds('苔')).toEqual(['garden']);
  });

  test('requires every word, in any order, and matches parts of words', () => {
    expect(finds('bridge win')).toEqual(['bridge']);
    expect(finds('  win   bridge ')).toEqual(['bridge']);
    expect(finds('bridge moos')).toEqual([]);
    expect(finds('ridge')).toEqual(['bridge']);
    expect(finds('ri')).toEqual([]);
    expect(finds('Saeulen')).toEqual(['moss']);
  });

  test('treats no character as query syntax', () => {
    for (const search of [
      '"',
      '"bridge',
      'title:bridge',
      '-bridge',
      'bridge OR moos',
      'NEAR(bridge repair)',
      '^bridge',
      'bridge*',
      '{title}: x',
      "'; DROP TABLE proposal; --",
      '\0',
      'x '.repeat(100),
    ]) {
      expect(Array.isArray(finds(search))).toBe(true);
    }
    expect(finds('bridge*')).toEqual(['bridge']);
    expect(finds('bridge OR moos')).toEqual([]);
    expect(finds('*')).toEqual([]);
    expect(finds('!?')).toEqual([]);
  });

  test('can be combined with every filter', () => {
    expect(board.found(member, { kind: 'change-rules' })).toEqual(['rules']);
    expect(board.found(member, { decisionClass: 'ordinary' })).toEqual(['garden', 'bridge', 'moss']);
    expect(board.found(member, { proposer: NOOR })).toEqual(['bridge']);
    expect(board.found(member, { protocol: 'moss-stays' })).toEqual(['moss']);
    expect(board.found(member, { state: 'draft', proposer: ILMARI, search: 'garden' })).toEqual(['garden']);
    expect(board.found(member, { state: 'voting', search: 'garden' })).toEqual([]);
  });
});

test('matches the old text as of the past, and the new text now', () => {
  const board = boardOf(drafts('p', 'Old bridge'), submits('p'), admits('p'), rebases('p', 'New ferry'));
  expect(board.found(VISITOR, { search: 'ferry' })).toEqual(['p']);
  expect(board.found(VISITOR, { search: 'bridge' })).toEqual([]);
  expect(board.found(VISITOR, { search: 'bridge' }, 3)).toEqual(['p']);
  expect(board.found(VISITOR, { search: 'bridge' }, 2)).toEqual([]);
  expect(board.found(member, { search: 'bridge' }, 2)).toEqual(['p']);
  board.close();
});

test('a proposer may freeze a text 30 days after its admission or revision; a steward has to wait only in their own case', () => {
  const role: Measure = { kind: 'grant-role', person: ILMARI, role: 'keeper' };
  const revised: ProposalEvent = {
    type: 'ProposalRevised',
    data: {
      proposal: 'b',
      textRevision: 2,
      writtenAgainst: 1,
      admitted: true,
      title: 'New',
      prose: 'Words.',
      measure: resolution,
    },
  };
  const each = ['a', 'b', 'own'].flatMap((one) => [
    drafts(one, 'Old', 'Words.', one === 'own' ? role : resolution),
    submits(one),
    admits(one),
  ]);
  const later = at(revised, { time: msOf(after(NOON, { days: 3 })) });
  const tables = tablesAfter(
    protocolStatusView,
    recorded<ProposalEvent>([
      ...each,
      drafts('draft', 'Old'),
      drafts('other', 'Old', 'Words.', resolution, NOOR),
      submits('other'),
      admits('other'),
      later,
    ]),
  );
  const waits = (...roles: Role[]) => ownProposalsAwaitingFreeze(tables, { person: ILMARI, parties: [], roles }, 9);
  const own = { proposal: 'own', title: 'Old', from: after(NOON, { days: 30 }) };
  expect(waits('member')).toEqual([
    { ...own, proposal: 'a' },
    { proposal: 'b', title: 'New', from: after(NOON, { days: 33 }) },
    own,
  ]);
  expect(waits('member', 'steward')).toEqual([own]);
});

test('a temporary emergency decision does not make other texts on the same protocol outdated', () => {
  const water = 'water';
  const until = after(NOON, { days: 2 });
  const adopted: CharterEvent = {
    type: 'ProtocolEnacted',
    data: {
      proposal: 'urgent',
      protocol: water,
      title: 'Water',
      prose: '',
      clauses: [],
      until,
      ifRatified: until,
      charterRevision: 2,
    },
  };
  const ended: CharterEvent = {
    type: 'ProtocolEnded',
    data: { proposal: 'urgent', protocol: water, charterRevision: 3 },
  };
  const waits = (...since: readonly CharterEvent[]) => {
    const tables = tablesAfter(
      protocolStatusView,
      recorded<ProposalEvent | CharterEvent>([
        drafts('p', 'Water', 'Words.', adopts(water)),
        submits('p'),
        admits('p'),
        ...since,
      ]),
    );
    return [
      ownProposalsAwaitingFreeze(tables, { person: ILMARI, parties: [], roles: ['member'] }, 9).length,
      proposalsAwaitingRebase(tables, ILMARI, 9).length,
    ];
  };
  expect([waits(adopted), waits(adopted, ended)]).toEqual([
    [1, 0],
    [1, 0],
  ]);
  const ratified: CharterEvent = {
    type: 'EmergencyRatified',
    data: { proposal: 'r', decision: 'urgent', stands: { kind: 'protocol', protocol: water, until } },
  };
  expect(waits(adopted, ratified)).toEqual([0, 1]);
});

test('a cursor continues where its page ended, and works only for that search', () => {
  const names = Array.from({ length: 7 }, (_, n) => `p${n}`);
  const board = boardOf(
    ...names.flatMap((name) => [drafts(name, 'Bridge'), submits(name), admits(name)]),
    drafts('hidden', 'Bridge'),
  );
  const { rows, next } = board.page(VISITOR, { search: 'bridge', limit: 3 });
  expect(rows.map(({ key }) => key)).toEqual(['p6', 'p5', 'p4']);
  expect(board.found(VISITOR, { search: 'bridge', limit: 3, after: next as string })).toEqual(['p3', 'p2', 'p1', 'p0']);
  expect(() => board.page(VISITOR, { search: 'bridges', after: next as string })).toThrow('does not match the list');
  expect(() => board.page(VISITOR, { search: 'bridge', state: 'draft', after: next as string })).toThrow(
    'does not match the list',
  );
  board.close();
});

test('search matches a plain scan of every visible row, for every reader, as of every position', async () => {
  // Each word as written, and the search term that finds it.
  const WORDS = {
    Moos: 'moos',
    SÄULE: 'saule',
    'mo\u0308wen': 'mowen',
    moss: 'moss',
    a1: 'a1',
    Ødegård: 'odegard',
    'n\u{FF10}': 'n0',
  } as const;
  const words = fc.array(fc.constantFrom(...(Object.keys(WORDS) as (keyof typeof WORDS)[])), {
    minLength: 1,
    maxLength: 4,
  });
  const act = fc.record({
    id: fc.constantFrom('a', 'b', 'c', 'd', 'e', 'f'),
    title: words,
    prose: words,
    code: fc.option(fc.constantFrom('moss-stays', 'a1'), { nil: undefined }),
    proposer: fc.constantFrom(ILMARI, NOOR),
  });
  const asking = fc.record({
    search: fc.option(
      fc.array(fc.constantFrom('moos', 'MO', 'saul', 'odeg', 'gard', 'os', 'stays', 'a', 'n0', 'x'), {
        minLength: 1,
        maxLength: 2,
      }),
      { nil: undefined },
    ),
    kind: fc.constantFrom(undefined, 'resolution', 'adopt-protocol'),
    proposer: fc.constantFrom(undefined, ILMARI, NOOR),
    state: fc.constantFrom(undefined, 'draft', 'submitted', 'deliberation'),
    limit: fc.integer({ min: 1, max: 3 }),
  });
  await fc.assert(
    fc.property(fc.array(act, { maxLength: 14 }), fc.array(asking, { minLength: 1, maxLength: 6 }), (acts, asked) => {
      // Each action takes its proposal one step further: draft, submission, admission, revision.
      const steps = new Map<string, number>();
      const events = acts.map(({ id, title, prose, code, proposer }): ProposalEvent => {
        const step = steps.get(id) ?? 0;
        steps.set(id, step + 1);
        const written = {
          title: title.join(' '),
          prose: prose.join(', '),
          measure: code === undefined ? resolution : adopts(code),
        };
        if (step === 0)
          return { type: 'ProposalDrafted', data: { proposal: id, proposer, writtenAgainst: 1, ...written } };
        if (step === 1) return submits(id);
        return step === 2
          ? admits(id)
          : { type: 'ProposalRebased', data: { proposal: id, writtenAgainst: 2, ...written } };
      });
      const board = boardOf(...events);
      for (let position = 0; position <= events.length; position += 1) {
        const past = recorded<ProposalEvent>(events.slice(0, position));
        const rows = [...tablesAfter(protocolStatusView, past).proposal.scan()].reverse();
        for (const viewer of [member, VISITOR]) {
          for (const { search, limit, ...filter } of asked) {
            const seen = rows.filter(({ title, prose, protocol, ...row }) => {
              if (viewer === VISITOR && row.shown !== 'public') return false;
              if (
                Object.entries(filter).some(
                  ([name, value]) => value !== undefined && (row as Record<string, unknown>)[name] !== value,
                )
              )
                return false;
              if (!search) return true;
              const written = [...title.split(' '), ...prose.split(', ')].map(
                (word) => WORDS[word as keyof typeof WORDS] as string,
              );
              const has = [...written, ...(protocol?.split('-') ?? [])];
              const sought = search.map((word) => word.toLowerCase());
              return sought.every((word) =>
                has.some((one) => (word.length < 3 ? one.startsWith(word) : one.includes(word))),
              );
            });
            const given = Object.fromEntries(Object.entries(filter).filter(([, value]) => value !== undefined));
            const found = board.found(
              viewer,
              { ...given, limit, ...(search === undefined ? {} : { search: search.join(' ') }) },
              position,
            );
            expect({ position, filter, search, found }).toEqual({
              position,
              filter,
              search,
              found: seen.map(({ key }) => key),
            });
          }
        }
      }
      board.close();
    }),
    { numRuns: 40 },
  );
});
