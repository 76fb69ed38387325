// A vote between options, from draft to enactment and recount.
import { afterEach, describe, expect, test } from '@jest/globals';
import { charter, FOUNDING_RULES, membership, type CharterEvent } from '#community';
import { votingDecider } from '#governance/counting/certifying.ts';
import { ballotCountInquiry, talliesAtPositionsInquiry } from '#governance/counting/counting.ts';
import { recountInquiry } from '#governance/counting/recount.ts';
import { sampleTallyOverTime } from '#governance/counting/tally-over-time.ts';
import { enactMeasureDecider } from '#governance/enactment/enact-measure.ts';
import type { Certificate } from '#governance/proposal-state/certificate.ts';
import type { ChooseOne, ProposedText } from '#governance/proposal-state/measure.ts';
import type { ProposalEvent } from '#governance/proposal-state/proposal.events.ts';
import { proposalFold, proposalStream, type ExistingProposal } from '#governance/proposal-state/proposal.ts';
import { proposalDecider } from '#governance/proposals/proposal.decider.ts';
import {
  outlookFor,
  findVisibleProposal,
  type ProposalRow,
} from '#governance/protocol-status/protocol-status.queries.ts';
import { protocolStatusView } from '#governance/protocol-status/protocol-status.view.ts';
import { ballotStream, type BallotEvent } from '#governance/voting/ballot.events.ts';
import { ballotDecider } from '#governance/voting/ballot.ts';
import { countElection } from '#governance/voting/election.ts';
import type { Tally } from '#governance/voting/result.ts';
import { contentHash, msOf, type Event } from '#kernel';
import { catalogue } from '#registry.ts';
import { readLogAsOf } from '#runtime';
import { at, folded, given, recorded, type Past } from '../../support/given.ts';
import { logOf } from '../../support/log-of.ts';
import type { MemoryLog } from '../../support/memory-log.ts';
import { tablesAfter } from '../../support/memory-tables.ts';
import {
  admitted,
  admittedBy,
  cast,
  clause,
  CLOSES,
  drafted,
  enacted,
  EXTENDED_TO,
  frozen,
  ILMARI,
  inForce,
  living,
  member,
  NOOR,
  OPENS,
  opened,
  ORDINARY,
  P,
  pollsClosed,
  sealed,
  steward,
  submitted,
  text as mossText,
  votingClosed,
  ZARA,
} from '../village.ts';
import { VISITOR } from '../../support/visitor.ts';

const garden = { option: 'garden', title: 'A garden', prose: 'Herbs.', measure: { kind: 'resolution' } } as const;
const moss = {
  option: 'moss',
  ...mossText,
  measure: { kind: 'adopt-protocol', protocol: 'moss-stays', clauses: [clause] },
} as const;
const shorter = {
  option: 'shorter',
  title: 'Shorter votes',
  prose: 'Five days.',
  measure: { kind: 'change-rules', rules: { voting: { days: 5 } } },
} as const;

const choose = (method: ChooseOne['method'], ...options: ChooseOne['options']): ProposedText<ChooseOne> => ({
  title: 'The yard',
  prose: 'What becomes of it?',
  measure: { kind: 'choose-one', method, tie: 'status-quo', options },
});
const yard = choose('ranked', garden, moss);
const frozenYard = { ...frozen(), data: { ...frozen().data, textHash: contentHash(yard) } } as ProposalEvent;
const inVoting: readonly Past<ProposalEvent>[] = [
  drafted(ILMARI, 1, yard),
  submitted,
  admittedBy(),
  at(frozenYard, { position: 4 }),
  sealed(),
  opened,
];

const byMember = { charter: living, membership: member, unregistered: [], uncatalogued: [] };

describe('a proposal with options', () => {
  const draft = (text: ProposedText<ChooseOne>, charter = living) =>
    given(proposalDecider, { ...byMember, charter }).when('DraftProposal', text, { actor: ILMARI });

  test('is drafted with what each of them does', () => {
    expect(draft(yard).state).toMatchObject({ status: 'draft', text: yard });
  });

  test('must name each option once, and every option must be enactable', () => {
    draft(choose('approval', garden, { ...moss, option: 'garden' })).thenRefused('OptionTwice');
    draft(choose('approval', garden, { ...moss, measure: { ...moss.measure, clauses: [clause, clause] } })).thenRefused(
      'ClauseIdTwice',
    );
    draft(
      choose('approval', garden, {
        ...garden,
        option: 'nothing',
        title: 'No more moss',
        measure: { kind: 'repeal-protocol', protocol: 'moss-stays' },
      }),
    ).thenRefused('ProtocolNotInForce');
  });

  test.each(['Café garden', ' CAFÉ  Garden', 'Cafe\u0301 garden', 'Café\u00a0gar\u200bden', 'Ｃafégarden'])(
    'refuses the options “Café garden” and %j as duplicates',
    (title) => {
      const twins = [{ ...garden, title: 'Café garden' }, moss, { ...garden, option: 'twin', title }];
      draft(choose('approval', ...twins)).thenRefused('OptionNameTwice', { options: ['garden', 'twin'] });
    },
  );

  test('tells candidates apart by who they are, although their stored titles have no names', () => {
    const persons = { [NOOR]: folded(membership, admitted(NOOR)), [ZARA]: folded(membership, admitted(ZARA)) };
    const stand = (...candidates: readonly string[]) => {
      const options = candidates.map((person, n) => ({
        option: `option-${n}`,
        title: 'A member becomes a keeper',
        prose: '',
        measure: { kind: 'grant-role', person, role: 'keeper' } as const,
      }));
      return given(proposalDecider, { ...byMember, concerned: { persons, parties: {} } }).when(
        'DraftProposal',
        choose('approval', ...options),
        { actor: ILMARI },
      );
    };
    expect(stand(NOOR, ZARA).state).toMatchObject({ status: 'draft' });
    stand(NOOR, ZARA, NOOR).thenRefused('OptionNameTwice');
  });

  const freeze = (text: ProposedText<ChooseOne>, charterNow = living) =>
    given(proposalDecider, drafted(ILMARI, 1, text), submitted, admittedBy(), {
      ...byMember,
      charter: charterNow,
      membership: steward,
    }).when('FreezeProposal', { proposal: P, textRevision: 1 }, { actor: ZARA });

  test('is decided in the strictest class among its options, under the stricter rule', () => {
    expect(freeze(yard).state).toMatchObject({ frozen: { decisionClass: 'ordinary', rule: ORDINARY } });
    expect(freeze(choose('ranked', garden, shorter)).state).toMatchObject({
      frozen: { decisionClass: 'charter', rule: FOUNDING_RULES.decision.charter },
    });
    const harder = { ...ORDINARY, threshold: { n: 3, d: 4, strict: false } };
    const change = { ...shorter, measure: { kind: 'change-rules', rules: { decision: { charter: harder } } } } as const;
    expect(freeze(choose('ranked', change, shorter)).state).toMatchObject({
      frozen: { rule: { threshold: harder.threshold, quorum: { n: 1, d: 2 } } },
    });
  });

  test('needs a rebase before its freeze if anything that an option affects has changed', () => {
    freeze(yard, folded(charter, ...inForce, enacted('other', 2))).thenRefused('NeedsRebase', {
      touched: 'protocol moss-stays',
      movedTo: 2,
      writtenAgainst: 1,
    });
  });
});

describe('a ballot', () => {
  const context = {
    proposal: folded(proposalFold, ...inVoting),
    membership: folded(membership, admitted(ILMARI, ['member'], { position: 4 })),
  };
  const says = (choice: string, past: readonly BallotEvent[] = []) =>
    given(ballotDecider, ...past, context).when('CastBallot', { proposal: P, choice }, { actor: ILMARI, now: OPENS });

  test('is stored in canonical form, and is not replaced by an equivalent ballot', () => {
    says('moss=garden>status-quo').then(cast(ILMARI, 'garden=moss>status-quo'));
    says('moss=garden', [cast(ILMARI, 'garden=moss')]).thenRefused('SameChoice');
    says('moss', [cast(ILMARI, 'garden=moss')]).then(cast(ILMARI, 'moss', 0));
  });

  test('can contain only what the vote asks for', () => {
    for (const choice of ['yes', 'garden,moss', 'garden>shed', 'garden>garden'])
      says(choice).thenRefused('InvalidChoice', { choice, options: ['garden', 'moss'] });
  });
});

const plain = (...ballots: readonly (readonly [string, string])[]): BallotEvent[] =>
  ballots.map(([voter, choice]) => cast(voter, choice));

let log: MemoryLog | undefined;
afterEach(() => log?.shutdown());

const told = async (...events: readonly (readonly [string, Event])[]): Promise<MemoryLog> =>
  (log = await logOf(...events));

const ofProposal = (events: readonly Past<ProposalEvent>[]) =>
  events.map((event) => [proposalStream(P), event] as const);
const ofBallots = (ballots: readonly BallotEvent[]) =>
  ballots.map((event) => [ballotStream(P, event.data.voter), event] as const);

const fourBallots = plain(
  ['a', 'moss>garden>status-quo'],
  ['b', 'moss'],
  ['c', 'garden>status-quo>moss'],
  ['d', 'abstain'],
);

async function counted(ballots: readonly BallotEvent[] = fourBallots): Promise<Tally> {
  const whole = await told(...ofProposal(inVoting), ...ofBallots(ballots));
  return ballotCountInquiry.answer(readLogAsOf(whole, catalogue, whole.head().position), { proposal: P });
}

describe('the count', () => {
  test('is taken from the log', async () => {
    expect(await counted()).toEqual({
      method: 'ranked',
      ballots: 3,
      abstain: 1,
      pairwise: [
        [0, 1, 2],
        [2, 0, 2],
        [0, 1, 0],
      ],
      stampedLater: [],
    });
  });

  test('as of several positions matches the count at each of them', async () => {
    const withdrawn = { type: 'BallotWithdrawn', data: { proposal: P, round: 1, voter: 'b', choice: 'moss' } } as const;
    const whole = await told(
      ...ofProposal(inVoting),
      ...ofBallots([...fourBallots, cast('a', 'garden', 0), withdrawn]),
    );
    const opening = inVoting.length;
    const end = whole.head().position;
    const positions = Array.from({ length: end - opening + 1 }, (_, n) => opening + n);
    const each = positions.map((position) =>
      ballotCountInquiry.answer(readLogAsOf(whole, catalogue, position), { proposal: P }),
    );
    expect(each.at(-1)).toMatchObject({ ballots: 2, abstain: 1 });
    expect(talliesAtPositionsInquiry.answer(readLogAsOf(whole, catalogue, end), { proposal: P, positions })).toEqual(
      each,
    );
  });

  test('is certified together with every step of the calculation', async () => {
    const context = { roll: undefined, swing: undefined, tally: await counted() };
    const certificate: Certificate = {
      ballots: 3,
      abstain: 1,
      roll: 9,
      rollRoot: 'root',
      rule: ORDINARY,
      frozenAt: 4,
      pollsClosedAt: 42,
      stampedLater: [],
      outcome: 'passed',
      election: {
        method: 'ranked',
        options: ['garden', 'moss', 'status-quo'],
        pairwise: [
          [0, 1, 2],
          [2, 0, 2],
          [0, 1, 0],
        ],
        paths: [
          [0, 0, 2],
          [2, 0, 2],
          [0, 0, 0],
        ],
        order: [['moss'], ['garden'], ['status-quo']],
        eligible: ['garden', 'moss'],
        elected: 'moss',
      },
    };
    given(votingDecider, ...inVoting, at(pollsClosed, { position: 42 }), votingClosed(42), context)
      .when('CertifyProposal', { proposal: P })
      .then({ type: 'ProposalCertified', data: { proposal: P, ...certificate } });
  });

  test('extends the vote once if the winner changed in the last part of the voting time', () => {
    const tally = (...ballots: readonly (readonly [string, number])[]): Tally => ({
      ...countElection(yard.measure, ballots),
      stampedLater: [],
    });
    const close = (before: Tally, now: Tally) =>
      given(votingDecider, ...inVoting, at(pollsClosed, { position: 42 }), {
        roll: undefined,
        tally: undefined,
        swing: { before, now },
      }).when('CloseVoting', { proposal: P }, { now: CLOSES });
    close(tally(['moss', 3]), tally(['moss', 3], ['garden', 4])).then({
      type: 'VotingExtended',
      data: { proposal: P, reason: 'LateSwing', pollsClosedAt: 42, closesAt: EXTENDED_TO, watched: true },
    });
    close(tally(['moss', 3]), tally(['moss', 3], ['status-quo', 4])).then({
      type: 'VotingExtended',
      data: { proposal: P, reason: 'LateSwing', pollsClosedAt: 42, closesAt: EXTENDED_TO, watched: true },
    });
    close(tally(['moss', 3]), tally(['moss', 6], ['garden', 4])).then(votingClosed(42));
    close(tally(['status-quo', 3]), tally(['moss=garden', 4])).then(votingClosed(42));
  });
});

const certifiedAs = (certificate: Partial<Certificate>): ProposalEvent => ({
  type: 'ProposalCertified',
  data: { proposal: P, ...certificate } as never,
});
const elected = (option: string) =>
  certifiedAs({
    ballots: 3,
    abstain: 1,
    roll: 9,
    rollRoot: 'root',
    rule: ORDINARY,
    frozenAt: 4,
    pollsClosedAt: 7,
    stampedLater: [],
    outcome: 'passed',
    election: {
      method: 'approval',
      options: ['garden', 'moss'],
      approvals: [1, 2],
      eligible: [option],
      elected: option,
    },
  });
const passed = (option: string) => [...inVoting, pollsClosed, votingClosed(7), elected(option)];

test('only the elected option is enacted', () => {
  const enact = (option: string, ...before: readonly CharterEvent[]) =>
    given(enactMeasureDecider, ...inForce, ...before, { proposal: folded(proposalFold, ...passed(option)) }).when(
      'EnactMeasure',
      {
        proposal: P,
      },
    );
  enact('moss').then(enacted(P, 2));
  enact('garden').then({ type: 'ResolutionAdopted', data: { proposal: P, title: 'A garden', prose: 'Herbs.' } });
  enact('garden', enacted('other', 2)).then({
    type: 'ResolutionAdopted',
    data: { proposal: P, title: 'A garden', prose: 'Herbs.' },
  });
  const otherwise = { ...enacted('other', 2), data: { ...enacted('other', 2).data, prose: 'Or not.' } } as CharterEvent;
  enact('moss', otherwise).then({
    type: 'EnactmentRefused',
    data: { proposal: P, touched: 'protocol moss-stays', movedTo: 2, reason: 'NeedsRebase', frozenAt: 1 },
  });
});

test('a vote to override a veto is yes or no, and enacts the option that had been elected', () => {
  const overriding: ProposalEvent = {
    type: 'OverrideVotingOpened',
    data: { proposal: P, round: 2, rule: ORDINARY, closesAt: EXTENDED_TO },
  };
  const vetoed: readonly ProposalEvent[] = [
    {
      type: 'ProposalTimelocked',
      data: { proposal: P, reason: 'Certified', until: EXTENDED_TO, vetoUntil: EXTENDED_TO },
    },
    { type: 'ProposalVetoed', data: { proposal: P, guardians: [ZARA] } },
  ];
  const over = [...passed('moss'), ...vetoed, overriding];
  const context = {
    proposal: folded(proposalFold, ...over),
    membership: folded(membership, admitted(ILMARI, ['member'], { position: 4 })),
  };
  const says = (choice: string) =>
    given(ballotDecider, context).when('CastBallot', { proposal: P, choice }, { actor: ILMARI, now: OPENS });
  says('yes').then(cast(ILMARI, 'yes', undefined, 2));
  says('moss').thenRefused('InvalidChoice');
  const counted = { roll: undefined, swing: undefined, tally: { yes: 5, no: 1, abstain: 0, stampedLater: [] } };
  const certified = given(votingDecider, ...over, at(pollsClosed, { position: 30 }), votingClosed(30), counted).when(
    'CertifyProposal',
    { proposal: P },
  );
  const enact = given(enactMeasureDecider, ...inForce, {
    proposal: { ...(certified.state as ExistingProposal), status: 'passed' },
  });
  enact.when('EnactMeasure', { proposal: P }).then(enacted(P, 2));
});

describe('protocol status', () => {
  const shown = (...more: readonly Past<Event>[]) => {
    const tables = tablesAfter(protocolStatusView, recorded<Event>([...inVoting, ...more]));
    const viewer = { person: ZARA, linked: true, member: true, roles: ['member'], parties: [] } as const;
    return [findVisibleProposal(tables, viewer, P), findVisibleProposal(tables, VISITOR, P)] as const;
  };

  test('counts ballots for options as cast, instead of showing zero yes and zero no', () => {
    const withdrawn = { type: 'BallotWithdrawn', data: { proposal: P, round: 1, voter: 'b', choice: 'moss' } } as const;
    expect(shown(...fourBallots)[0]?.counts).toEqual({ marked: 3, abstain: 1 });
    expect(shown(...fourBallots, cast(NOOR, 'abstain'), cast(NOOR, 'garden', 0), withdrawn)[0]?.counts).toEqual({
      marked: 3,
      abstain: 1,
    });
  });

  const open = () => {
    const tables = tablesAfter(protocolStatusView, recorded<Event>([...inVoting, ...fourBallots]));
    return [tables, tables.proposal.get(P) as ProposalRow] as const;
  };

  test('shows how the options stand while the vote is open, under its own rule or another', async () => {
    const tally = await counted();
    const standing = (under = {}) => outlookFor(...open(), under, tally);
    expect(standing()).toMatchObject({
      ballots: 3,
      abstain: 1,
      roll: 9,
      outstanding: 5,
      outcome: 'passed',
      election: { eligible: ['garden', 'moss'], elected: 'moss' },
    });
    expect(standing({ quorum: { n: 1, d: 2 } })).toMatchObject({ outcome: 'NoQuorum' });
  });

  test('shows how support for the options grew, in at most 20 steps', async () => {
    const tally = await counted();
    const moments = {
      timeOf: () => msOf(CLOSES),
      positionAt: () => 10,
      tablesAt: () => Promise.resolve(open()[0]),
      growth: (positions: readonly number[]) => Promise.resolve(positions.map(() => tally)),
    };
    const grown = await sampleTallyOverTime(...open(), 10, 200, moments);
    expect(grown?.points).toHaveLength(20);
    expect(grown?.points[0]).toMatchObject({
      counts: { marked: 3, abstain: 1 },
      election: {
        elected: 'moss',
        pairwise: [
          [0, 1, 2],
          [2, 0, 2],
          [0, 1, 0],
        ],
      },
    });
  });

  test('shows which option was elected, to everybody', () => {
    const [, publicly] = shown(...fourBallots, pollsClosed, votingClosed(11), elected('moss'));
    expect(publicly).toMatchObject({
      state: 'passed',
      outcome: 'passed',
      elected: 'moss',
      counts: { marked: 3, abstain: 1 },
    });
  });
});

describe('a recount', () => {
  const certificateOf = async (): Promise<ProposalEvent> => {
    const tally = await counted();
    const decided = given(votingDecider, ...inVoting, at(pollsClosed, { position: 11 }), votingClosed(11), {
      roll: undefined,
      swing: undefined,
      tally,
    }).when('CertifyProposal', { proposal: P });
    return { ...(decided.decision.accepted ? decided.decision.events[0] : undefined) } as ProposalEvent;
  };

  async function recounted(
    asked: { under?: object; method?: 'approval' | 'ranked' } = {},
    certificate?: ProposalEvent,
  ) {
    const stated = certificate ?? (await certificateOf());
    const members = Array.from(
      { length: 9 },
      (_, n) =>
        [
          `member-m${n}`,
          { type: 'MemberAdmitted', data: { person: `m${n}`, roles: ['member'], as: 'founder' } },
        ] as const,
    );
    const whole = await told(
      ...members,
      ...ofProposal(inVoting),
      ...ofBallots(fourBallots),
      ...ofProposal([pollsClosed, votingClosed(20)]),
      [proposalStream(P), { ...stated, data: { ...stated.data, pollsClosedAt: 20 } }],
    );
    return recountInquiry.answer(readLogAsOf(whole, catalogue, whole.head().position), {
      proposal: P,
      under: {},
      ...asked,
    });
  }

  test('agrees with an honest certificate, and disagrees if its pairwise counts are wrong', async () => {
    const honest = await certificateOf();
    expect(await recounted({}, honest)).toMatchObject({
      agrees: true,
      recounted: { ballots: 3, abstain: 1, roll: 9, outcome: 'passed', election: { elected: 'moss' } },
    });
    const lie = JSON.parse(
      JSON.stringify(honest).replace('"pairwise":[[0,1,2]', '"pairwise":[[0,2,2]'),
    ) as ProposalEvent;
    expect(lie).not.toEqual(honest);
    expect(await recounted({}, lie)).toMatchObject({ agrees: false });
  });

  test('can show the result under the other method and another rule', async () => {
    expect((await recounted({ method: 'approval' })).otherwise).toMatchObject({
      outcome: 'Tied',
      election: { approvals: [2, 2], tied: ['garden', 'moss'] },
    });
    expect((await recounted({ under: { quorum: { n: 1, d: 2 } } })).otherwise).toMatchObject({ outcome: 'NoQuorum' });
    expect((await recounted()).otherwise).toBeUndefined();
  });
});
