// Votes held on paper: who is marked by whom, what is counted, and that nobody counts twice.
import { describe, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { membership, type MembershipEvent } from '#community';
import { votingDecider } from '#governance/counting/certifying.ts';
import { canvassEndProcess } from '#governance/paper-votes/canvass.process.ts';
import { canvassDecider } from '#governance/paper-votes/canvass.ts';
import { paperMarkDecider } from '#governance/paper-votes/marking.ts';
import type { PollingEvent } from '#governance/paper-votes/paper-votes.events.ts';
import { polling, pollingDecider } from '#governance/paper-votes/paper-votes.ts';
import { pollingView } from '#governance/paper-votes/paper-votes.view.ts';
import type { ProposalEvent } from '#governance/proposal-state/proposal.events.ts';
import { proposalFold } from '#governance/proposal-state/proposal.ts';
import { protocolStatusView } from '#governance/protocol-status/protocol-status.view.ts';
import type { BallotEvent } from '#governance/voting/ballot.events.ts';
import { ballotDecider } from '#governance/voting/ballot.ts';
import { paperMarkFold, stationMarkedAt, type MarkEvent } from '#governance/voting/paper-mark.ts';
import { after, SYSTEM_ACTOR } from '#kernel';
import { noticesProcess } from '#personal/notices';
import { catalogue } from '#registry.ts';
import { at, folded, given, NOON, type Past } from '../../support/given.ts';
import {
  admitted,
  cast,
  CLOSES,
  frozen,
  ILMARI,
  inDeliberation,
  NOOR,
  opened,
  P,
  pollsClosed,
  sealed,
  STRANGER,
  votingClosed,
  withdrawn,
  ZARA,
} from '../village.ts';

const ASTA = '0000000a-0000-5000-8000-000000000000';
const BELA = '0000000b-0000-5000-8000-000000000000';
const CLERK = '0000000c-0000-5000-8000-000000000000';
const CANVASS = { days: 2 };
const ENDS = after(CLOSES, CANVASS);
const SCAN = 'a'.repeat(64);

const freeze = frozen() as Extract<ProposalEvent, { type: 'ProposalFrozen' }>;
const withCanvass: Past<ProposalEvent>[] = [
  ...inDeliberation,
  at({ ...freeze, data: { ...freeze.data, canvass: CANVASS } }, { position: 4 }),
  sealed(),
];
const open = [...withCanvass, opened];
const closed: ProposalEvent = { type: 'VotingClosed', data: { proposal: P, pollsClosedAt: 7, canvassUntil: ENDS } };
const counting = [...open, pollsClosed, closed];

const station = (officers = [ASTA, BELA], code = 'hall'): PollingEvent => ({
  type: 'StationOpened',
  data: { proposal: P, round: 1, station: code, name: 'Town hall', officers },
});
const stationProposed = (
  officers: readonly string[] = [ASTA, BELA],
  steward = CLERK,
  name = 'Town hall',
): PollingEvent => ({
  type: 'StationProposed',
  data: { proposal: P, round: 1, station: 'hall', name, officers, steward },
});
const ofMark = { proposal: P, round: 1, voter: NOOR, station: 'hall' };
const stated = (officer: string, says: 'marked' | 'struck' = 'marked'): MarkEvent => ({
  type: 'MarkStated',
  data: { ...ofMark, officer, says },
});
const marked: MarkEvent = { type: 'VoterMarked', data: { ...ofMark, officers: [ASTA, BELA] } };
const withdrawing: MarkEvent = { ...marked, data: { ...marked.data, withdrew: true } };
const struck: MarkEvent = { type: 'VoterMarkStruck', data: { ...ofMark, officers: [ASTA, BELA] } };

const MEMBER = folded(membership, admitted(ASTA));
const gone: MembershipEvent = { type: 'MemberLeft', data: { person: BELA, roles: ['member'] } };
const suspended: MembershipEvent = {
  type: 'MemberSuspended',
  data: { person: ASTA, roles: ['member'], by: [ZARA, ILMARI], ground: 'disruption', until: ENDS, appealUntil: ENDS },
};

const atHall = (more: object = {}) => ({
  proposal: folded(proposalFold, ...open),
  polling: folded(polling, station()),
  ballot: ballotDecider.initial,
  isOnRoll: true,
  isLinked: false,
  officer: MEMBER,
  ...more,
});
type Named = 'MarkVoter' | 'StrikeMark';
const says = (command: Named, past: readonly MarkEvent[], actor: string, more: object = {}, now = NOON) =>
  given(paperMarkDecider, past, atHall(more)).when(
    command,
    { proposal: P, station: 'hall', voter: NOOR },
    { actor, now },
  );

describe('a mark', () => {
  test('needs two officers of the polling station', () => {
    says('MarkVoter', [], ASTA).then(stated(ASTA));
    says('MarkVoter', [stated(ASTA)], ASTA).thenRefused('SecondOfficerNeeded');
    says('MarkVoter', [stated(ASTA)], BELA).then(marked);
    // One of them has seen that somebody helped with the paper.
    given(paperMarkDecider, { ...stated(ASTA), data: { ...stated(ASTA).data, assisted: true } } as MarkEvent, atHall())
      .when('MarkVoter', { proposal: P, station: 'hall', voter: NOOR }, { actor: BELA })
      .then({ ...marked, data: { ...marked.data, assisted: true } });
    says('MarkVoter', [], ZARA).thenRefused('NotAnOfficer');
    // Who has left or was expelled is no officer any more. Who is suspended is: no two stewards close a polling station by that.
    says('MarkVoter', [stated(ASTA)], BELA, { officer: folded(membership, admitted(BELA), gone) }).thenRefused(
      'NotAnOfficer',
    );
    says('MarkVoter', [], ASTA, { officer: folded(membership, admitted(ASTA), suspended) }).then(stated(ASTA));
    says('MarkVoter', [], ASTA, { polling: folded(polling, station([ASTA, BELA], 'school')) }).thenRefused(
      'NoSuchStation',
    );
    given(paperMarkDecider, atHall())
      .when('MarkVoter', { proposal: P, station: 'constructor', voter: NOOR }, { actor: ASTA })
      .thenRefused('NoSuchStation');
    given(paperMarkDecider, atHall())
      .when('MarkVoter', { proposal: P, station: 'hall', voter: ASTA }, { actor: ASTA })
      .thenRefused('OwnMark');
  });

  test('withdraws any ballot that the voter cast another way', () => {
    says('MarkVoter', [stated(ASTA)], BELA, { ballot: folded(ballotDecider, cast(NOOR, 'yes')) }).then(
      withdrawn(NOOR, 'yes'),
      withdrawing,
    );
    given(noticesProcess, withdrawing).thenOwed(`on-paper.${P}.${NOOR}`);
    // What one officer says changes nothing yet.
    says('MarkVoter', [], BELA, { ballot: folded(ballotDecider, cast(NOOR, 'yes')) }).then(stated(BELA));
  });

  test('is notified to any voter who could have voted another way, since it may be false', () => {
    const linked: MarkEvent = { ...marked, data: { ...marked.data, linked: true } };
    says('MarkVoter', [stated(ASTA)], BELA, { isLinked: true }).then(linked);
    given(noticesProcess, linked).thenOwed(`on-paper.${P}.${NOOR}`);
    given(noticesProcess, marked).thenOwed();
  });

  test('is made once across all stations, for somebody on the roll, while the polls are open', () => {
    says('MarkVoter', [marked], ASTA).thenRefused('HasVotedOnPaper', { station: 'hall' });
    says('MarkVoter', [], ASTA, { isOnRoll: false }).thenRefused('NotOnRoll');
    says('MarkVoter', [stated(ASTA)], BELA, {}, CLOSES).thenRefused('VotingNotOpen', { closesAt: CLOSES });
    says('MarkVoter', [], ASTA, { proposal: folded(proposalFold, ...counting) }).thenRefused('VotingNotOpen', {
      phase: 'canvass',
    });
  });

  test('made by mistake is struck by two officers, and the person can vote again', () => {
    says('StrikeMark', [marked], BELA).then(stated(BELA, 'struck'));
    says('StrikeMark', [marked, stated(ASTA, 'struck')], BELA).then(struck);
    says('StrikeMark', [], BELA).thenRefused('NotMarked');
    expect(stationMarkedAt(folded(paperMarkFold, marked, stated(ASTA, 'struck')), 1)).toBe('hall');
    expect(stationMarkedAt(folded(paperMarkFold, marked, struck), 1)).toBeUndefined();
    // Two who disagree have not said the same.
    says('MarkVoter', [marked, struck, stated(ASTA)], BELA).then(marked);
  });

  test('is final after the close, and anybody who tries to strike it is told what they can do', () => {
    for (const past of [open, counting])
      says('StrikeMark', [marked], BELA, { proposal: folded(proposalFold, ...past) }, CLOSES).thenRefused(
        'MarksStand',
        {
          closesAt: CLOSES,
        },
      );
    says('StrikeMark', [marked], BELA, { proposal: folded(proposalFold, ...withCanvass) }).thenRefused(
      'VotingNotOpen',
      {
        phase: 'frozen',
      },
    );
  });

  test('bars the online ballot', () => {
    const onRoll = {
      proposal: folded(proposalFold, ...open),
      membership: folded(membership, admitted(NOOR, ['member'], { position: 4 })),
      votedAt: 'hall',
    };
    given(ballotDecider, onRoll)
      .when('CastBallot', { proposal: P, choice: 'yes' }, { actor: NOOR })
      .thenRefused('HasVotedOnPaper', { station: 'hall' });
    given(ballotDecider, onRoll)
      .when('WithdrawBallot', { proposal: P }, { actor: NOOR })
      .thenRefused('HasVotedOnPaper');
  });
});

type Deed = readonly ['cast' | 'withdraw' | 'mark' | 'strike', string];

test('whatever voter and officers do, in whatever order, a person has one vote at the most', async () => {
  const deed: fc.Arbitrary<Deed> = fc.tuple(
    fc.constantFrom('cast', 'withdraw', 'mark', 'strike'),
    fc.constantFrom(ASTA, BELA, 'yes', 'no'),
  );
  await fc.assert(
    fc.property(fc.array(deed, { maxLength: 30 }), (deeds) => {
      // All of it is on one stream, so that each is decided on everything before it.
      let past: readonly Past<BallotEvent | MarkEvent>[] = [];
      for (const [what, by] of deeds) {
        const own = folded(ballotDecider, ...(past as Past<BallotEvent>[]));
        const votedAt = stationMarkedAt(folded(paperMarkFold, ...(past as Past<MarkEvent>[])), 1);
        const voter = {
          proposal: folded(proposalFold, ...open),
          membership: folded(membership, admitted(NOOR, ['member'], { position: 4 })),
          votedAt,
        };
        const body = { proposal: P, station: 'hall', voter: NOOR };
        const { decision } =
          what === 'cast'
            ? given(ballotDecider, past as Past<BallotEvent>[], voter).when(
                'CastBallot',
                { proposal: P, choice: by === 'no' ? 'no' : 'yes' },
                { actor: NOOR },
              )
            : what === 'withdraw'
              ? given(ballotDecider, past as Past<BallotEvent>[], voter).when(
                  'WithdrawBallot',
                  { proposal: P },
                  { actor: NOOR },
                )
              : given(paperMarkDecider, past, atHall({ ballot: own })).when(
                  what === 'mark' ? 'MarkVoter' : 'StrikeMark',
                  body,
                  {
                    actor: by,
                  },
                );
        if (decision.accepted) past = [...past, ...decision.events];
        const isCast = folded(ballotDecider, ...(past as Past<BallotEvent>[])).status === 'cast';
        const isMarked = stationMarkedAt(folded(paperMarkFold, ...(past as Past<MarkEvent>[])), 1) !== undefined;
        expect(isCast && isMarked).toBe(false);
      }
    }),
  );
});

describe('a polling station', () => {
  const opens = (
    officers: readonly string[],
    more: object = {},
    past: readonly PollingEvent[] = [stationProposed(officers)],
  ) =>
    given(pollingDecider, past, {
      proposal: folded(proposalFold, ...open),
      membership: folded(membership, admitted(ZARA, ['member', 'steward'])),
      officers: Object.fromEntries(
        [NOOR, ...officers].map((one) => [
          one,
          one === STRANGER ? membership.initial : folded(membership, admitted(one)),
        ]),
      ),
      representatives: [],
      stewards: 2,
      marked: 0,
      isScanFiled: false,
      ...more,
    }).when('OpenStation', { proposal: P, station: 'hall', name: 'Town hall', officers }, { actor: ZARA });

  test('is opened by two stewards who name the same officers, so one steward cannot have two friends mark and count everything', () => {
    opens([ASTA, BELA], {}, []).then(stationProposed([ASTA, BELA], ZARA));
    opens([ASTA, BELA], {}, [stationProposed([ASTA, BELA], ZARA)]).thenRefused('AnotherSteward');
    opens([ASTA, BELA], {}, [stationProposed([BELA, ASTA])]).then(station());
    // Whoever would have others, or another place, has not agreed; nor is what the first one proposes forgotten by that.
    opens([ASTA, BELA], {}, [stationProposed([ASTA, NOOR])]).then(stationProposed([ASTA, BELA], ZARA));
    opens([ASTA, BELA], {}, [stationProposed([ASTA, BELA], CLERK, 'School')]).then(stationProposed([ASTA, BELA], ZARA));
    opens([ASTA, BELA], {}, [stationProposed(), stationProposed([ASTA, NOOR], NOOR)]).then(station());
    // What was agreed on once is agreed on anew, when there were others since.
    opens([ASTA, BELA], {}, [stationProposed(), station(), station([ASTA, NOOR])]).thenRefused('OfficersStay');
    opens([ASTA, BELA], { proposal: folded(proposalFold, ...withCanvass) }, [
      stationProposed(),
      station(),
      station([ASTA, NOOR]),
    ]).then(stationProposed([ASTA, BELA], ZARA));
    opens([ASTA, BELA], {}, [station()]).thenNothing();
    // A last steward waits for nobody: else a town that votes on paper could not even elect another.
    opens([ASTA, BELA], { stewards: 1 }, []).then(station());
  });

  test('has officers who are members, are not involved in the matter, and did not name themselves', () => {
    opens([ASTA, ZARA]).thenRefused('OfficerIsParty', { officers: [ZARA] });
    opens([ASTA, ILMARI]).thenRefused('OfficerIsParty', { officers: [ILMARI] });
    opens([ASTA, STRANGER]).thenRefused('OfficerIsParty', { officers: [STRANGER] });
    // Who may have to rule on the count takes no part in it.
    const judge = folded(membership, admitted(BELA, ['member', 'arbiter']));
    opens([ASTA, BELA], { officers: { [NOOR]: MEMBER, [ASTA]: MEMBER, [BELA]: judge } }).thenRefused('OfficerIsParty', {
      officers: [BELA],
    });
    opens([ASTA, BELA], { membership: folded(membership, admitted(ZARA)) }).thenRefused('StewardRequired');
  });

  test('can be opened until the polls close, if the charter had a canvass at the freeze', () => {
    opens([ASTA, BELA], { proposal: folded(proposalFold, ...withCanvass) }).then(station());
    opens([ASTA, BELA], { proposal: folded(proposalFold, ...counting) }).thenRefused('WrongPhase', {
      phase: 'canvass',
    });
    opens([ASTA, BELA], { proposal: folded(proposalFold, ...inDeliberation, frozen(), sealed()) }).thenRefused(
      'NoPaperVote',
    );
    opens([ASTA, BELA], { proposal: proposalFold.initial }).thenRefused('NoSuchProposal');
  });

  describe('that is open', () => {
    const away = {
      [ASTA]: MEMBER,
      [BELA]: folded(membership, admitted(BELA), gone),
      [NOOR]: folded(membership, admitted(NOOR)),
      [STRANGER]: folded(membership, admitted(STRANGER)),
    };
    const all = { ...away, [BELA]: MEMBER };
    const names = (officers: readonly string[], standing: typeof away, past: readonly Past<ProposalEvent>[]) =>
      given(pollingDecider, [station(), stationProposed(officers)], {
        proposal: folded(proposalFold, ...past),
        membership: folded(membership, admitted(ZARA, ['member', 'steward'])),
        officers: standing,
        representatives: [],
        stewards: 2,
        marked: 0,
        isScanFiled: false,
      }).when('OpenStation', { proposal: P, station: 'hall', name: 'Town hall', officers }, { actor: ZARA });

    test('can change its officers until voting starts', () => {
      names([NOOR, STRANGER], all, withCanvass).then(station([NOOR, STRANGER]));
    });

    describe.each([
      ['while people vote', open],
      ['during the canvass', counting],
    ])('%s', (_, past) => {
      test('keeps its officers, so the people who hand out the papers count them', () => {
        names([NOOR, STRANGER], all, past).thenRefused('OfficersStay', { officers: [ASTA, BELA] });
        names([ASTA, NOOR], all, past).thenRefused('OfficersStay');
        // Two who come to the same figures are enough: nor are others named beside them.
        names([ASTA, BELA, NOOR, STRANGER], all, past).thenRefused('OfficersStay');
      });

      test('can add one officer to join the only remaining one, but not two who could count without them', () => {
        names([ASTA, NOOR], away, past).then(station([ASTA, NOOR]));
        names([ASTA, NOOR], { ...away, [ASTA]: folded(membership, admitted(ASTA), suspended) }, past).then(
          station([ASTA, NOOR]),
        );
        names([NOOR, STRANGER], away, past).thenRefused('OfficersStay', { officers: [ASTA] });
        names([ASTA, NOOR, STRANGER], away, past).thenRefused('OfficersStay');
        names([NOOR, STRANGER], { ...away, [ASTA]: away[BELA] }, past).then(station([NOOR, STRANGER]));
      });
    });
  });
});

describe('a batch of papers', () => {
  const found = {
    counted: [
      { choice: 'no', papers: 2 },
      { choice: 'yes', papers: 3 },
    ],
    invalid: 1,
    drawn: 0,
    scan: SCAN,
  };
  const of = { proposal: P, round: 1, station: 'hall', batch: 'b1' };
  const entered = (officer: string, more: object = {}): PollingEvent => ({
    type: 'BatchEntered',
    data: { ...of, ...found, ...more, officer },
  });
  const agreed: PollingEvent = { type: 'BatchAgreed', data: { ...of, ...found, officers: [ASTA, BELA] } };
  const papers = [
    { choice: 'yes', papers: 3 },
    { choice: 'no', papers: 2 },
  ];
  const enters = (past: readonly PollingEvent[], actor: string, how: object = {}, more: object = {}, now = CLOSES) =>
    given(pollingDecider, [station(), ...past], {
      proposal: folded(proposalFold, ...counting),
      membership: MEMBER,
      officers: {},
      marked: 6,
      isScanFiled: true,
      ...more,
    }).when(
      'EnterBatch',
      { proposal: P, station: 'hall', batch: 'b1', papers, invalid: 1, scan: SCAN, ...how },
      { actor, now },
    );

  test('counts when two officers enter the same figures', () => {
    enters([], ASTA).then(entered(ASTA));
    enters([entered(ASTA)], BELA).then(agreed);
    enters([entered(ASTA)], ASTA).thenRefused('SecondOfficerNeeded');
    enters([entered(ASTA, { invalid: 0 })], BELA).then(entered(BELA));
    // Nobody finds out by trying what the other one has counted.
    given(pollingDecider, [station(), entered(ASTA)], {
      proposal: folded(proposalFold, ...counting),
      membership: MEMBER,
      officers: {},
      marked: 6,
      isScanFiled: true,
    })
      .when(
        'EnterBatch',
        { proposal: P, station: 'hall', batch: 'b1', papers, invalid: 1, scan: SCAN },
        { actor: BELA, now: CLOSES, rehearsed: true },
      )
      .then(entered(BELA));
    // Whoever has counted wrongly counts again.
    enters([entered(ASTA, { invalid: 0 }), entered(BELA)], ASTA).then({
      type: 'BatchAgreed',
      data: { ...of, ...found, officers: [BELA, ASTA] },
    });
    enters([], ZARA).thenRefused('NotAnOfficer');
  });

  test('is visible only to its officers in a secret vote, since a single paper could identify its voter', () => {
    const secretly = folded(
      proposalFold,
      ...counting.map((event) =>
        event.type === 'ProposalFrozen' ? { ...event, data: { ...event.data, privacy: 'secret' as const } } : event,
      ),
    );
    // Every member reads what is on file: there its scan would tell as well.
    const { decision } = enters([entered(ASTA)], BELA, {}, { proposal: secretly, isScanFiled: false });
    expect(decision).toMatchObject({ accepted: true, events: [{ type: 'BatchAgreed', data: { secret: true } }] });
    const [event] = decision.accepted ? decision.events : [];
    expect(catalogue.audienceOf(event as PollingEvent)).toEqual([{ person: ASTA }, { person: BELA }]);
    expect(catalogue.audienceOf(agreed)).toEqual([{ decision: P }]);
    given(pollingView, station(), entered(ASTA), event as PollingEvent).thenRow('batch', `${P}/hall/b1`, {
      counted: null,
      invalid: 1,
    });
  });

  test('counts once', () => {
    enters([agreed], ASTA).thenRefused('BatchSettled');
    enters([agreed], ASTA, { batch: 'b2' }, { marked: 99 }).thenRefused('BatchSettled');
  });

  describe('that two officers have agreed on', () => {
    const right = {
      ...found,
      counted: [
        { choice: 'no', papers: 3 },
        { choice: 'yes', papers: 2 },
      ],
    };
    const papersRight = [
      { choice: 'no', papers: 3 },
      { choice: 'yes', papers: 2 },
    ];
    const corrects = (
      past: readonly PollingEvent[],
      actor: string,
      how: object = {},
      more: object = {},
      now = CLOSES,
    ) =>
      given(pollingDecider, [station(), ...past], {
        proposal: folded(proposalFold, ...counting),
        membership: MEMBER,
        officers: {},
        marked: 6,
        isScanFiled: true,
        ...more,
      }).when(
        'CorrectBatch',
        {
          proposal: P,
          station: 'hall',
          batch: 'b1',
          papers: papersRight,
          invalid: 1,
          scan: SCAN,
          reason: 'Read upside down.',
          ...how,
        },
        { actor, now },
      );
    const stated: PollingEvent = {
      type: 'CorrectionEntered',
      data: { ...of, ...right, officer: BELA, reason: 'One no was with the yes.' },
    };
    const corrected: PollingEvent = {
      type: 'BatchCorrected',
      data: { ...of, ...right, officers: [BELA, ASTA], reasons: ['One no was with the yes.', 'Read upside down.'] },
    };

    test('is corrected by two officers, each with a reason', () => {
      corrects([agreed], BELA, { reason: 'One no was with the yes.' }).then(stated);
      corrects([agreed, stated], BELA).thenRefused('SecondOfficerNeeded');
      corrects([agreed, stated], ASTA).then(corrected);
      corrects([agreed, stated, corrected], ASTA).thenNothing();
      corrects([agreed], ZARA).thenRefused('NotAnOfficer');
      corrects([], ASTA).thenRefused('BatchNotAgreed');
      corrects([agreed], ASTA, {}, {}, ENDS).thenRefused('CanvassOver');
    });

    test('cannot be corrected by a former officer', () => {
      const others: PollingEvent = {
        type: 'StationOpened',
        data: { proposal: P, round: 1, station: 'hall', name: 'Town hall', officers: [ASTA, ZARA] },
      };
      corrects([agreed, stated, others], ASTA).then({
        type: 'CorrectionEntered',
        data: { ...of, ...right, officer: ASTA, reason: 'Read upside down.' },
      });
    });

    test('can be corrected to any number of papers up to the marks that other batches leave, including zero', () => {
      corrects([agreed], ASTA, { papers: [{ choice: 'yes', papers: 6 }] }).thenRefused('MorePapersThanMarks', {
        marked: 6,
        papers: 0,
      });
      const none = { ...of, counted: [], invalid: 0, drawn: 0, scan: SCAN };
      const nothing: PollingEvent = {
        type: 'BatchCorrected',
        data: { ...none, officers: [ASTA, BELA], reasons: ['Counted twice.', 'So it was.'] },
      };
      corrects([agreed], ASTA, { papers: [], invalid: 0, reason: 'Counted twice.' }).then({
        type: 'CorrectionEntered',
        data: { ...none, officer: ASTA, reason: 'Counted twice.' },
      });
      expect(folded(polling, station(), agreed, nothing)).toMatchObject({
        scans: [],
        stations: { hall: { papers: 0, drawn: 0 } },
      });
      enters([agreed, nothing], ASTA, { batch: 'b2' }).then({
        type: 'BatchEntered',
        data: { ...of, ...found, batch: 'b2', officer: ASTA },
      });
    });

    test('is shown with its latest figures, and with the reasons unless the vote is secret', () => {
      given(pollingView, station(), entered(ASTA), agreed, stated, corrected).thenRow('batch', `${P}/hall/b1`, {
        counted: right.counted,
        papers: 6,
        corrections: [{ officers: [BELA, ASTA], reasons: corrected.data.reasons, at: NOON }],
      });
      given(pollingView, station(), entered(ASTA), agreed, stated, corrected).thenRow('station', `${P}/hall`, {
        papers: 6,
      });
      const secretly: PollingEvent = { type: 'BatchCorrected', data: { ...corrected.data, secret: true } };
      given(pollingView, station(), entered(ASTA), agreed, stated, secretly).thenRow('batch', `${P}/hall/b1`, {
        counted: null,
        corrections: [{ officers: [BELA, ASTA], reasons: null, at: NOON }],
      });
      expect(catalogue.audienceOf(secretly)).toEqual([{ person: BELA }, { person: ASTA }]);
    });
  });

  test('never has more papers than marks, and any excess is removed by a random draw', () => {
    enters([], ASTA, {}, { marked: 5 }).thenRefused('MorePapersThanMarks', { marked: 5, papers: 0 });
    enters([agreed], ASTA, {
      batch: 'b2',
      scan: 'b'.repeat(64),
      papers: [{ choice: 'yes', papers: 1 }],
      invalid: 0,
    }).thenRefused('MorePapersThanMarks', { marked: 6, papers: 6 });
    enters(
      [],
      ASTA,
      {
        papers: [
          { choice: 'yes', papers: 3 },
          { choice: 'no', papers: 2 },
        ],
        invalid: 0,
        drawn: 1,
      },
      { marked: 5 },
    ).then(entered(ASTA, { invalid: 0, drawn: 1 }));
  });

  test('has figures that fit the vote, and a scan on file', () => {
    for (const wrong of [
      [{ choice: 'maybe', papers: 1 }],
      [
        { choice: 'yes', papers: 1 },
        { choice: 'yes', papers: 2 },
      ],
    ])
      enters([], ASTA, { papers: wrong }).thenRefused('InvalidFigures');
    enters([], ASTA, { papers: [], invalid: 0 }).thenRefused('InvalidFigures');
    enters([], ASTA, {}, { isScanFiled: false }).thenRefused('EvidenceNotFiled');
  });

  test('is entered between the close and the end of the canvass', () => {
    enters([], ASTA, {}, { proposal: folded(proposalFold, ...open) }).thenRefused('CanvassOver', { phase: 'voting' });
    enters([], ASTA, {}, {}, ENDS).thenRefused('CanvassOver');
    enters(
      [],
      ASTA,
      {},
      {
        proposal: folded(proposalFold, ...counting, {
          type: 'CanvassClosed',
          data: { proposal: P, reason: 'Complete' },
        }),
      },
    ).thenRefused('CanvassOver', { phase: 'voting-closed' });
  });
});

describe('the canvass', () => {
  const difference = { station: 'hall', marked: 3, papers: 2, drawn: 0 };
  const ends = (actor: string, differences: readonly object[], now = CLOSES, more: object = {}) =>
    given(canvassDecider, counting, {
      polling: folded(polling, station()),
      differences: differences as [],
      undecided: 0,
      representatives: [],
      membership: MEMBER,
      outage: { hours: 12 },
      ...more,
    }).when('CloseCanvass', { proposal: P }, { actor, now });
  const over = (reason: 'Complete' | 'TimeOver'): ProposalEvent => ({
    type: 'CanvassClosed',
    data: { proposal: P, reason },
  });

  test('is held if there is a polling station', () => {
    const polls = [...open, pollsClosed].map((event, n) => at(event, { position: n + 1 }));
    const close = (canvass?: 'open' | 'complete') =>
      given(votingDecider, polls, { swing: undefined, canvass }).when('CloseVoting', { proposal: P }, { now: CLOSES });
    close('open').then(closed);
    close().then(votingClosed(7));
    // Of claims that were all decided while the polls were open nothing is left to be done.
    const atOnce = { ...closed, data: { ...closed.data, canvassUntil: CLOSES } } as ProposalEvent;
    close('complete').then(atOnce);
    given(canvassEndProcess, atOnce).thenRuns(P, { command: 'CloseCanvass', body: { proposal: P } }, CLOSES);
  });

  test('ends when every mark has its paper, or automatically at its deadline', () => {
    ends(ASTA, []).then(over('Complete'));
    ends(ASTA, [difference]).thenRefused('CanvassIncomplete', { differences: [difference] });
    ends(ZARA, []).thenRefused('NotAnOfficer');
    ends(SYSTEM_ACTOR, []).thenRefused('NotYetDue', { due: ENDS });
    ends(SYSTEM_ACTOR, [difference], ENDS).then(over('TimeOver'));
    // Nobody concerned has a say in when.
    ends(ILMARI, [], CLOSES, { membership: folded(membership, admitted(ILMARI, ['member', 'steward'])) }).thenRefused(
      'OwnCase',
    );
    given(canvassEndProcess, closed).thenRuns(P, { command: 'CloseCanvass', body: { proposal: P } }, ENDS);
    given(canvassEndProcess, closed, over('Complete')).thenOwed();
  });

  test('gets its full time again if the service was down at its deadline and something is still uncounted', () => {
    const back = after(ENDS, { hours: 13 });
    const again: ProposalEvent = {
      type: 'CanvassExtended',
      data: { proposal: P, reason: 'Outage', canvassUntil: after(back, CANVASS) },
    };
    ends(SYSTEM_ACTOR, [difference], after(ENDS, { hours: 12 })).then(over('TimeOver'));
    ends(SYSTEM_ACTOR, [], back).then(over('Complete'));
    ends(SYSTEM_ACTOR, [difference], back).then(again);
    expect(folded(proposalFold, ...counting, again)).toMatchObject({
      status: 'canvass',
      canvassUntil: after(back, CANVASS),
    });
    given(canvassEndProcess, closed, again).thenRuns(
      P,
      { command: 'CloseCanvass', body: { proposal: P } },
      after(back, CANVASS),
    );
    given(protocolStatusView, counting, again).thenRow('proposal', P, {
      state: 'canvass',
      canvassUntil: after(back, CANVASS),
    });
    given(canvassDecider, counting, again, {
      polling: folded(polling, station()),
      differences: [difference],
      undecided: 0,
      representatives: [],
      membership: MEMBER,
    })
      .when('CloseCanvass', { proposal: P }, { actor: SYSTEM_ACTOR, now: after(back, CANVASS) })
      .then(over('TimeOver'));
  });

  test('waits for a second officer if one has found a batch to be wrong', () => {
    const batch = {
      proposal: P,
      round: 1,
      station: 'hall',
      batch: 'b1',
      counted: [{ choice: 'yes', papers: 3 }],
      invalid: 0,
      drawn: 0,
      scan: SCAN,
    };
    const [agreed, right] = [
      { type: 'BatchAgreed', data: { ...batch, officers: [ASTA, BELA] } },
      { ...batch, counted: [{ choice: 'no', papers: 3 }] },
    ] as [PollingEvent, typeof batch];
    const found: PollingEvent = {
      type: 'CorrectionEntered',
      data: { ...right, officer: BELA, reason: 'They say no.' },
    };
    const corrected: PollingEvent = {
      type: 'BatchCorrected',
      data: { ...right, officers: [BELA, ASTA], reasons: ['They say no.', 'So they do.'] },
    };
    const after = (...events: PollingEvent[]) => ({ polling: folded(polling, station(), agreed, ...events) });
    ends(ASTA, [], CLOSES, after(found)).thenRefused('CanvassIncomplete', { corrections: 1 });
    ends(ASTA, [], ENDS, after(found)).then(over('TimeOver'));
    ends(ASTA, [], CLOSES, after(found, corrected)).then(over('Complete'));
  });
});
