// Events as earlier versions wrote them, read as today's.
import { describe, expect, test } from '@jest/globals';
import { communityView, FOUNDING_RULES, missingMembersProcess, signInDecider, hashSecretCode } from '#community';
import { accessKeysDecider } from '#community/access-keys/access-key.ts';
import { catalogue } from '#registry.ts';
import { given, type Past } from '../support/given.ts';

const clauses = [{ kind: 'untouchable', id: 'silk', materials: ['silk'], parties: 'all-external', exceptions: [] }];
const { ordinary } = FOUNDING_RULES.decision;
const { lateSwing: _, ...rules } = FOUNDING_RULES;
const charter = { quorum: { n: 1, d: 2 }, threshold: { n: 2, d: 3, strict: false }, floor: { n: 0, d: 1 } };
const founding = {
  community: 'c',
  name: 'n',
  timeZone: 'UTC',
  language: 'en',
  charterText: 'x',
  firstFounder: 'f',
  firstFounderName: 's',
  founderInvitations: [],
};
const frozen = {
  proposal: 'p',
  textHash: 'h',
  charterRevision: 1,
  rule: ordinary,
  membershipBeforeFreeze: {},
  opensAt: 'o',
  closesAt: 'c',
};

/** [wire name, as it was written, code name, as it is read]. */
const BEFORE: readonly [wire: string, written: object, type: string, read: object][] = [
  [
    'community.founded.v1',
    { ...founding, rules: { ...rules, decision: { ordinary } } },
    'CommunityFounded',
    { ...founding, rules: { ...rules, decision: { ordinary, charter }, lateSwing: { n: 0, d: 1 } } },
  ],
  [
    'community.enactment-refused.v1',
    { proposal: 'p', protocol: 'silk-stays', reason: 'NeedsRebase', frozenAt: 1, movedTo: 2 },
    'EnactmentRefused',
    { proposal: 'p', touched: 'protocol silk-stays', reason: 'NeedsRebase', frozenAt: 1, movedTo: 2 },
  ],
  [
    'governance.proposal-drafted.v1',
    {
      proposal: 'p',
      kind: 'adopt-protocol',
      proposer: 'm',
      writtenAgainst: 1,
      protocol: 'silk-stays',
      title: 't',
      prose: 'x',
      clauses,
    },
    'ProposalDrafted',
    {
      proposal: 'p',
      proposer: 'm',
      writtenAgainst: 1,
      title: 't',
      prose: 'x',
      measure: { kind: 'adopt-protocol', protocol: 'silk-stays', clauses },
    },
  ],
  ['governance.proposal-frozen.v1', frozen, 'ProposalFrozen', { ...frozen, decisionClass: 'ordinary' }],
  [
    'governance.proposal-needs-rebase.v1',
    { proposal: 'p', protocol: 'silk-stays', movedTo: 2 },
    'ProposalNeedsRebase',
    { proposal: 'p', touched: 'protocol silk-stays', movedTo: 2 },
  ],
  [
    'community.notices-chosen.v1',
    { person: 'p', off: ['vote-opens', 'vote-closes'] },
    'NoticesChosen',
    { person: 'p', off: ['vote-opens', 'vote-closes', 'result'] },
  ],
  [
    'governance.ballot-cast.v1',
    { proposal: 'p', voter: 'm', choice: 'yes', replaces: 0 },
    'BallotCast',
    { proposal: 'p', round: 1, voter: 'm', choice: 'yes', replaces: 0 },
  ],
  [
    'governance.ballot-withdrawn.v1',
    { proposal: 'p', voter: 'm', choice: 'yes' },
    'BallotWithdrawn',
    { proposal: 'p', round: 1, voter: 'm', choice: 'yes' },
  ],
];

describe('an event from an earlier version', () => {
  test.each(BEFORE)('%s is read in the current format', (wire, written, type, read) => {
    expect(catalogue.decode(wire, written)).toEqual({ type, data: read });
  });

  test('is listed here under every name it has had', () => {
    const names = catalogue.types().flatMap((type) => catalogue.wireNamesOf(type).slice(1));
    expect(BEFORE.map(([wire]) => wire).toSorted()).toEqual(names.toSorted());
  });
});

test('a register that renames and strikes off members, and a letter to somebody on it, are read as they were stored', () => {
  const stored: readonly [wire: string, written: object][] = [
    ['community.import-proposed.v1', { import: 'i', by: 's', persons: 2, parts: 1, digest: 'd' }],
    [
      'community.members-entered.v1',
      {
        import: 'i',
        part: 0,
        left: 0,
        members: [
          { person: 'pia', name: 'Pia Lind' },
          { person: 'kim', name: 'Kim Ode' },
        ],
        known: [{ person: 'plain', member: 'pia' }],
      },
    ],
    [
      'community.relinking-moved.v1',
      { person: 'pia', relinking: 'r', by: 's', codeHash: 'c', expiresAt: '2027-02-03T10:00:00.000Z', letterHash: 'l' },
    ],
    [
      'community.import-proposed.v1',
      { import: 'j', by: 's', persons: 0, parts: 1, digest: 'd', renamed: 1, missing: 1 },
    ],
    [
      'community.members-entered.v1',
      { import: 'j', part: 0, left: 0, members: [], renamed: [{ person: 'pia', name: 'Pia Berg' }], missing: ['kim'] },
    ],
  ];
  const events = stored.map(([wire, written]) => catalogue.decode(wire, written) as Past);
  given(communityView, ...events).thenRow('person', 'pia', { name: 'Pia Berg' });
  given(communityView, ...events).thenRow('registered', 'plain', { member: 'pia' });
  given(communityView, ...events).thenRow('relinking', 'pia', { letterHash: 'l', letter: 'r' });
  given(missingMembersProcess, ...events).thenOwed('kim');
});

test('a browser that was signed in stays so, and one that was signed out does not', () => {
  const stored: readonly [wire: string, written: Record<string, string>][] = [
    [
      'community.signed-in.v1',
      {
        person: 'p',
        signIn: 'phone',
        identity: 'i',
        expiresAt: '2027-01-22T10:00:00.000Z',
        device: 'Firefox on Android',
        link: 'l',
      },
    ],
    ['community.signed-in.v1', { person: 'p', signIn: 'desk', identity: 'i', expiresAt: '2027-01-22T10:00:00.000Z' }],
    ['community.signed-out.v1', { person: 'p', signIn: 'desk' }],
  ];
  const events = stored.map(
    ([wire, written]) =>
      ({ ...catalogue.decode(wire, written), time: Date.parse('2026-12-23T10:00:00Z') }) as Parameters<
        typeof signInDecider.evolve
      >[1],
  );
  expect(events.reduce(signInDecider.evolve, signInDecider.initial)).toEqual({
    devices: [
      {
        signIn: 'phone',
        identity: 'i',
        since: '2026-12-23T10:00:00.000Z',
        expiresAt: '2027-01-22T10:00:00.000Z',
        device: 'Firefox on Android',
      },
    ],
    links: ['l'],
  });
});

test('stored access keys still match their secrets, and a revoked one stays revoked', () => {
  const secretHash = '15cb82e6ab4049116974336b08b6dd6e66f0dbfe5ca6637366b74f0398befa18';
  const stored: readonly (readonly [string, object])[] = [
    ['community.access-key-created.v1', { accessKey: 'hall', kind: 'screen', name: 'Hall', secretHash }],
    ['community.access-key-created.v1', { accessKey: 'tool', kind: 'read', name: 'Grafana', secretHash: 'h' }],
    ['community.access-key-revoked.v1', { accessKey: 'tool', kind: 'read', name: 'Grafana' }],
  ];
  const events = stored.map(
    ([wire, written]) => catalogue.decode(wire, written) as Parameters<typeof accessKeysDecider.evolve>[1],
  );
  expect(events.reduce(accessKeysDecider.evolve, accessKeysDecider.initial)).toMatchObject([
    { kind: 'screen', secretHash: hashSecretCode('key_00112233445566778899aabbccddeeff') },
  ]);
  expect(catalogue.decode('community.access-key-used.v1', { accessKey: 'hall', day: '2026-12-27' })?.type).toBe(
    'AccessKeyUsed',
  );
  expect(catalogue.decode('community.tokens-ended.v1', { person: 'p' })?.type).toBe('TokensEnded');
});
