// The privacy of a vote: what it is by the charter, and what is to be seen of a ballot that is not open.
import { describe, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { charter, findRulesFault, FOUNDING_RULES, membership, type Privacy, type PrivacyRule } from '#community';
import { canonicalChoice } from '#governance/proposal-state/choice.ts';
import type { ChooseOne, Measure, ProposedText } from '#governance/proposal-state/measure.ts';
import { privacyOf } from '#governance/proposal-state/privacy.ts';
import type { ProposalEvent } from '#governance/proposal-state/proposal.events.ts';
import { proposalFold } from '#governance/proposal-state/proposal.ts';
import { proposalDecider } from '#governance/proposals/proposal.decider.ts';
import { ballotDecider } from '#governance/voting/ballot.ts';
import { concealChoice, isConcealed, maxChoiceLength, choiceRevealerFor } from '#governance/voting/secrecy.ts';
import { at, folded, given, NOON } from '../../support/given.ts';
import {
  admitted,
  admittedBy,
  cast,
  drafted,
  frozen,
  ILMARI,
  inDeliberation,
  inForce,
  living,
  member,
  opened,
  P,
  sealed,
  steward,
  STRANGER,
  submitted,
  text,
  withdrawn,
  ZARA,
} from '../village.ts';

const recall: Measure = { kind: 'recall-role', person: STRANGER, role: 'keeper' };
const resolution: Measure = { kind: 'resolution' };
const asking = (measure: Measure, privacy?: Privacy): ProposedText => ({
  ...text,
  measure,
  ...(privacy ? { privacy } : {}),
});
const option = (code: string) => ({ option: code, title: code, prose: code, measure: { kind: 'resolution' } as const });

describe('the charter', () => {
  const ruled = (rule: Partial<PrivacyRule>) => ({
    privacy: {
      usual: 'open',
      persons: 'secret',
      allowed: ['open', 'secret'],
      trustees: 0,
      release: { days: 7 },
      ...rule,
    } as const,
  });

  test('makes votes on people secret and the rest open, unless it says otherwise or a proposal asks for privacy', () => {
    expect(privacyOf(asking(resolution), {})).toBe('open');
    expect(privacyOf(asking(recall), {})).toBe('secret');
    expect(
      privacyOf(
        asking({
          kind: 'choose-one',
          method: 'ranked',
          tie: 'lot',
          options: [
            option('none-of-them'),
            { ...option('her'), measure: { kind: 'grant-role', person: STRANGER, role: 'keeper' } },
          ],
        }),
        {},
      ),
    ).toBe('secret');
    expect(privacyOf(asking(resolution, 'secret'), {})).toBe('secret');
    expect(privacyOf(asking(recall), ruled({ persons: 'open' }))).toBe('open');
    expect(
      privacyOf(asking(recall, 'secret'), ruled({ persons: 'sealed', allowed: ['open', 'sealed', 'secret'] })),
    ).toBe('secret');
  });

  test('sets a minimum privacy for votes on a person, which the proposer cannot lower', () => {
    for (const less of ['open', 'sealed'] as const) expect(privacyOf(asking(recall, less), {})).toBeUndefined();
    expect(privacyOf(asking(recall, 'open'), ruled({ persons: 'sealed' }))).toBeUndefined();
    given(proposalDecider, {
      charter: living,
      membership: member,
      unregistered: [],
      uncatalogued: [],
      concerned: { persons: {}, parties: {} },
    })
      .when('DraftProposal', asking(recall, 'open'), { actor: ILMARI })
      .thenRefused('PrivacyNotAllowed', { allowed: ['secret'] });
  });

  test('can refuse a requested privacy level, but never its own default', () => {
    expect(privacyOf(asking(recall, 'open'), ruled({ allowed: [] }))).toBeUndefined();
    expect(privacyOf(asking(recall, 'secret'), ruled({ allowed: [] }))).toBe('secret');
  });

  test('cannot both make votes secret by default and show running counts', () => {
    const secret = { ...FOUNDING_RULES, ...ruled({ usual: 'secret' }) };
    expect(findRulesFault(secret)).toContain('lateSwing must be 0');
    const quiet = { ...secret, lateSwing: { n: 0, d: 1 } };
    expect(findRulesFault(quiet)).toBeUndefined();
    expect(findRulesFault({ ...quiet, delegation: { allowed: true, topics: [] } })).toContain('cannot be delegated');
    expect(findRulesFault({ ...FOUNDING_RULES, delegation: { allowed: true, topics: [] } })).toBeUndefined();
  });
});

describe('a freeze', () => {
  const delegating = folded(charter, ...inForce, {
    type: 'RulesChanged',
    data: {
      proposal: 'q',
      charterRevision: 2,
      rules: { ...FOUNDING_RULES, delegation: { allowed: true, topics: [] } },
    },
  });
  const context = {
    charter: delegating,
    membership: steward,
    unregistered: [],
    uncatalogued: [],
    concerned: { persons: {}, parties: {} },
  };
  const onIt = (written: ProposedText) =>
    given(proposalDecider, [drafted(ILMARI, 1, written), submitted, admittedBy()], context).when(
      'FreezeProposal',
      { proposal: P, textRevision: 1 },
      { actor: ZARA },
    );
  const fixed = (written: ProposedText) => {
    const { decision } = onIt(written);
    return decision.accepted ? decision.events[0]?.data : undefined;
  };

  test('of a secret vote has neither late swing nor delegation', () => {
    expect(fixed(asking(resolution, 'secret'))).toMatchObject({ privacy: 'secret' });
    expect(Object.keys(fixed(asking(resolution, 'secret')) ?? {})).not.toEqual(expect.arrayContaining(['lateSwing']));
    expect(fixed(asking(resolution, 'secret'))).not.toHaveProperty('delegation');
    expect(fixed(asking(resolution))).toMatchObject({ lateSwing: {}, delegation: {} });
    expect(fixed(asking(resolution))).not.toHaveProperty('privacy');
  });

  test('is refused, like the draft, if the charter no longer allows the requested privacy', () => {
    const strict = folded(charter, ...inForce, {
      type: 'RulesChanged',
      data: {
        proposal: 'q',
        charterRevision: 2,
        rules: {
          ...FOUNDING_RULES,
          privacy: { usual: 'open', persons: 'open', allowed: [], trustees: 0, release: { days: 7 } },
        },
      },
    });
    const asked = asking(resolution, 'secret');
    given(proposalDecider, [drafted(ILMARI, 1, asked), submitted, admittedBy()], { ...context, charter: strict })
      .when('FreezeProposal', { proposal: P, textRevision: 1 }, { actor: ZARA })
      .thenRefused('PrivacyNotAllowed');
    given(proposalDecider, { ...context, membership: member, charter: strict })
      .when('DraftProposal', asked, { actor: ILMARI })
      .thenRefused('PrivacyNotAllowed', { allowed: [] });
    expect(living.status).toBe('in-force');
  });
});

describe('a secret ballot', () => {
  const service = new Uint8Array(32).fill(7);
  const secretly = { ...frozen(), data: { ...frozen().data, privacy: 'secret' } } as ProposalEvent;
  const context = {
    proposal: folded(proposalFold, ...inDeliberation, at(secretly, { position: 4 }), sealed(), opened),
    membership: folded(membership, admitted(ILMARI, ['member'], { position: 4 })),
    conceal: (choice: string) => `secret.${choice.length}`,
  };

  test('has no dry run, since the result could be searched for in the log', () => {
    given(ballotDecider, context)
      .when('CastBallot', { proposal: P, choice: 'yes' }, { actor: ILMARI, rehearsed: true })
      .thenRefused('BallotNotTried', { privacy: 'secret' });
  });

  test('is recorded encrypted, and can be replaced and withdrawn like any other', () => {
    const vote = (choice: string) => ['CastBallot', { proposal: P, choice }, { actor: ILMARI, now: NOON }] as const;
    given(ballotDecider, context)
      .when(...vote('yes'))
      .then(cast(ILMARI, 'secret.3'));
    given(ballotDecider, cast(ILMARI, 'secret.3'), context)
      .when(...vote('no'))
      .then(cast(ILMARI, 'secret.2', 0));
    given(ballotDecider, context)
      .when(...vote('maybe'))
      .thenRefused('InvalidChoice');
    given(ballotDecider, cast(ILMARI, 'secret.3'), context)
      .when('WithdrawBallot', { proposal: P }, { actor: ILMARI, now: NOON })
      .then({ ...withdrawn(ILMARI, 'yes'), data: { ...withdrawn(ILMARI, 'yes').data, choice: 'secret.3' } });
  });

  test('can be read only with the service’s key in its own vote; all have the same length, and no two are alike', async () => {
    const codes = fc.uniqueArray(
      fc
        .stringMatching(/^[a-z][a-z0-9-]{0,12}$/)
        .filter((code) => !['yes', 'no', 'abstain', 'none', 'status-quo'].includes(code)),
      { minLength: 2, maxLength: 6 },
    );
    await fc.assert(
      fc.property(
        codes,
        fc.constantFrom('approval' as const, 'ranked' as const),
        fc.iterator(fc.nat(), { minLength: Infinity }),
        (options, method, random) => {
          const election: ChooseOne = { kind: 'choose-one', method, tie: 'lot', options: options.map(option) };
          const some = options.filter(() => (random.next().value as number) % 2 === 0);
          const said = [
            'abstain',
            canonicalChoice(election, options.join(method === 'ranked' ? '>' : ',')) ?? '',
            canonicalChoice(election, some.join(method === 'ranked' ? '=' : ',') || 'abstain') ?? '',
          ];
          const length = maxChoiceLength(election);
          const concealed = said.map((choice, n) =>
            concealChoice(service, 'vote', choice, { length, once: `command ${n}` }),
          );
          expect(concealed.every(isConcealed)).toBe(true);
          expect(new Set(concealed.map((one) => one.length)).size).toBe(1);
          expect(new Set(concealed).size).toBe(said.length);
          expect(concealed.map(choiceRevealerFor(service, 'vote'))).toEqual(said);
          expect(() => choiceRevealerFor(service, 'another vote')(concealed[0] ?? '')).toThrow();
          expect(() => choiceRevealerFor(new Uint8Array(32), 'vote')(concealed[0] ?? '')).toThrow();
        },
      ),
    );
  });
});
