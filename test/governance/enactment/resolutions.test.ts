// A vote replaces or ends a resolution, and a steward marks as done one that was something to do once.
import { describe, expect, test } from '@jest/globals';
import { charter, FOUNDING_RULES, type CharterEvent, type Membership, type ResolutionTerms } from '#community';
import { enactMeasureDecider } from '#governance/enactment/enact-measure.ts';
import { mayOvertake } from '#governance/proposal-state/charter-changes.ts';
import type { Measure } from '#governance/proposal-state/measure.ts';
import { proposalFold } from '#governance/proposal-state/proposal.ts';
import { proposalDecider } from '#governance/proposals/proposal.decider.ts';
import { resolutionDecider } from '#governance/proposals/resolution.decider.ts';
import { revisionDecider } from '#governance/proposals/revising.ts';
import { protocolStatusView } from '#governance/protocol-status/protocol-status.view.ts';
import { folded, given, NOON } from '../../support/given.ts';
import { admittedBy, drafted, ILMARI, inForce, member, P, passed, steward, submitted, ZARA } from '../village.ts';

const DOGS = '0000000a-0000-5000-8000-000000000000';
const SCALE = '0000000b-0000-5000-8000-000000000000';
const RIVAL = '0000000c-0000-5000-8000-000000000000';

const words = { title: 'Our words', prose: 'As agreed.' };
const resolution = (terms: ResolutionTerms = {}) => ({ kind: 'resolution', ...terms }) as const;
const textOf = (terms?: ResolutionTerms) => ({ ...words, measure: resolution(terms) });
const adopted = (proposal: string, terms?: ResolutionTerms): CharterEvent => ({
  type: 'ResolutionAdopted',
  data: { proposal, ...words, ...terms },
});
const done: CharterEvent = { type: 'ResolutionDone', data: { proposal: SCALE, by: ZARA, note: 'Bought.' } };
const reopened: CharterEvent = { type: 'ResolutionReopened', data: { proposal: SCALE, by: ZARA } };
const both = [adopted(DOGS), adopted(SCALE, { once: true })];
const dogsEnded = adopted(RIVAL, { ends: DOGS });

const contextAfter = (...events: readonly CharterEvent[]) => ({
  charter: folded(charter, ...inForce, ...both, ...events),
  membership: member,
  unregistered: [],
  uncatalogued: [],
  concerned: { persons: {}, parties: {} },
});

describe('proposing', () => {
  const drafts = (measure: Measure, ...events: readonly CharterEvent[]) =>
    given(proposalDecider, contextAfter(...events)).when(
      'DraftProposal',
      { ...words, measure },
      { actor: ILMARI, newId: () => P },
    );

  test.each([{ replaces: DOGS }, { ends: DOGS }, { replaces: SCALE, once: true }])(
    'a member may propose %j',
    (terms) => {
      drafts(resolution(terms)).then(drafted(ILMARI, 1, textOf(terms)));
    },
  );

  test('a standing rule has the same text as a resolution of an earlier release', () => {
    drafts(resolution({ once: false })).then(drafted(ILMARI, 1, textOf()));
  });

  test('only a resolution in force can be named', () => {
    drafts(resolution({ ends: RIVAL })).thenRefused('ResolutionNotInForce', { resolution: RIVAL });
    drafts(resolution({ replaces: DOGS }), dogsEnded).thenRefused('ResolutionNotInForce');
    drafts(resolution({ ends: SCALE }), done).thenRefused('ResolutionNotInForce');
    drafts(resolution({ ends: SCALE }), done, reopened).then(drafted(ILMARI, 1, textOf({ ends: SCALE })));
  });

  test('one that only ended another cannot be ended itself', () => {
    drafts(resolution({ ends: RIVAL }), dogsEnded).thenRefused('ResolutionNotInForce');
  });

  test('one that ends another does nothing else', () => {
    drafts(resolution({ ends: DOGS, replaces: SCALE })).thenRefused('OnlyEndsResolution');
    drafts(resolution({ ends: DOGS, once: true })).thenRefused('OnlyEndsResolution');
  });

  test('it cannot be submitted or brought to a vote once the resolution has ended', () => {
    const draft = drafted(ILMARI, 1, textOf({ replaces: DOGS }));
    given(proposalDecider, draft, contextAfter(dogsEnded))
      .when('SubmitProposal', { proposal: P }, { actor: ILMARI })
      .thenRefused('ResolutionNotInForce');
    given(proposalDecider, draft, submitted, admittedBy(), { ...contextAfter(dogsEnded), membership: steward })
      .when('FreezeProposal', { proposal: P, textRevision: 1 }, { actor: ZARA })
      .thenRefused('ResolutionNotInForce');
  });

  test.each([{}, { ends: SCALE }])('once admitted as %j, it cannot turn on another resolution', (terms) => {
    given(revisionDecider, drafted(ILMARI, 1, textOf(terms)), submitted, admittedBy(), contextAfter())
      .when('ReviseProposal', { proposal: P, ...textOf({ ends: DOGS }) }, { actor: ILMARI })
      .thenRefused('AnotherMatter');
  });

  test('two proposals are rivals if they name the same resolution', () => {
    expect(mayOvertake(resolution({ ends: DOGS }), resolution({ replaces: DOGS }), FOUNDING_RULES)).toBe(true);
    expect(mayOvertake(resolution({ ends: DOGS }), resolution({ ends: SCALE }), FOUNDING_RULES)).toBe(false);
    expect(mayOvertake(resolution(), resolution(), FOUNDING_RULES)).toBe(false);
  });
});

describe('enactment', () => {
  const enacts = (terms: ResolutionTerms, ...events: readonly CharterEvent[]) =>
    given(enactMeasureDecider, ...inForce, ...both, ...events, {
      proposal: folded(proposalFold, drafted(ILMARI, 1, textOf(terms)), ...passed.slice(1)),
    }).when('EnactMeasure', { proposal: P });

  test.each([{}, { once: true }, { replaces: DOGS }, { ends: DOGS }])('records exactly %j', (terms) => {
    enacts(terms).then(adopted(P, terms));
  });

  test('of two votes that replace one resolution, only the first takes effect', () => {
    enacts({ replaces: DOGS }, adopted(RIVAL, { replaces: DOGS })).then({
      type: 'MeasureRefused',
      data: { proposal: P, cause: 'ResolutionNotInForce' },
    });
  });

  test('a steward cannot defeat a vote by marking its resolution as done', () => {
    enacts({ ends: SCALE }, done).then(adopted(P, { ends: SCALE }));
  });
});

describe('marking as done', () => {
  const after = (membership: Membership, ...events: readonly CharterEvent[]) =>
    given(resolutionDecider, ...inForce, ...both, ...events, { membership });
  const marks = (proposal: string, ...events: readonly CharterEvent[]) =>
    after(steward, ...events).when('MarkResolutionDone', { proposal, note: 'Bought.' }, { actor: ZARA });
  const takesBack = (...events: readonly CharterEvent[]) =>
    after(steward, ...events).when('ReopenResolution', { proposal: SCALE }, { actor: ZARA });

  test('a steward marks it once, takes that back, and can mark it again', () => {
    marks(SCALE).then(done);
    marks(SCALE, done).thenRefused('ResolutionDoneAlready');
    takesBack().thenRefused('ResolutionNotDone');
    takesBack(done).then(reopened);
    marks(SCALE, done, reopened).then(done);
  });

  test('a standing rule is never done', () => {
    marks(DOGS).thenRefused('StandingResolution');
  });

  test('other members can do neither', () => {
    const asMember = after(member);
    asMember.when('MarkResolutionDone', { proposal: SCALE, note: 'Bought.' }).thenRefused('StewardRequired');
    asMember.when('ReopenResolution', { proposal: SCALE }).thenRefused('StewardRequired');
  });

  test('no steward brings back what a vote has ended', () => {
    marks(SCALE, adopted(P, { ends: SCALE })).thenRefused('NoSuchResolution');
    takesBack(done, adopted(P, { ends: SCALE })).thenRefused('NoSuchResolution');
  });
});

describe('the list of resolutions', () => {
  const after = (...events: readonly CharterEvent[]) => given(protocolStatusView, ...both, ...events);

  test('keeps a replaced one, with the vote that replaced it', () => {
    after(adopted(P, { replaces: DOGS }))
      .thenRow('resolution', DOGS, { state: 'replaced', endedAt: NOON, endedBy: P })
      .thenRow('resolution', P, { state: 'in-force', replaces: DOGS, endedAt: null });
  });

  test('has the note for as long as one is marked as done', () => {
    after(done).thenRow('resolution', SCALE, { state: 'done', endedAt: NOON, doneBy: ZARA, note: 'Bought.' });
    after(done, reopened).thenRow('resolution', SCALE, { state: 'in-force', endedAt: null, doneBy: null, note: null });
    after(done, adopted(P, { ends: SCALE })).thenRow('resolution', SCALE, { state: 'ended', endedBy: P, note: null });
  });
});
