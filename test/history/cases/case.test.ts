// Who is heard in a case, who judges it, and when it is decided.
import { describe, expect, test } from '@jest/globals';
import type { CaseEvent } from '#custody';
import { caseDeadlineProcess, caseDrawProcess } from '#history/cases/case.process.ts';
import { drawJudgesDecider, caseOpinionDecider, lapseCaseDecider } from '#history/cases/judging.decider.ts';
import {
  openCaseDecider,
  caseCorrectionDecider,
  caseStatementDecider,
  withdrawCaseDecider,
  caseEvidenceDecider,
} from '#history/cases/case.decider.ts';
import { membership, MAX_CORRECTIONS } from '#community';
import type { Bench, Finding } from '#governance/disputes/dispute.events.ts';
import { after, derivedId } from '#kernel';
import { COMMAND, folded, given, NOON } from '../../support/given.ts';
import { VISITOR } from '../../support/visitor.ts';

const UNTIL = after(NOON, { days: 7 });
const of = { case: derivedId(COMMAND), subject: 'sale', parties: ['us', 'buyer'] };
const on = { case: of.case };
const facts = { about: 'handover', lot: 'lot', material: 'glass' } as const;
const complaint = { statement: 'Too light', evidence: [] };

const opened: CaseEvent = {
  type: 'CaseOpened',
  data: { ...of, ...facts, ...complaint, party: 'buyer', by: 'rana', acted: ['kim'], panel: 3, until: UNTIL },
};
const drawn = (judges: readonly string[], office: Bench = 'steward'): CaseEvent => ({
  type: 'CaseJudgesDrawn',
  data: { ...of, office, seed: 'seed', candidates: judges, judges },
});
const opinion = (judge: string, finding: Finding): CaseEvent => ({
  type: 'CaseOpinionGiven',
  data: { ...of, judge, finding, reasons: 'Because' },
});

describe('opening a case', () => {
  const matter = { ...facts, subject: 'sale', entitled: of.parties, happenedAt: 60, acted: ['kim'] };
  const buyer = {
    matter,
    standing: { party: 'buyer', parties: of.parties },
    isMember: false,
    filers: [],
    earlier: null,
    firstNames: null,
    rule: undefined,
  };
  const opens = (context: object, evidence: string[] = []) =>
    given(openCaseDecider, { ...buyer, ...context }).when('OpenCase', { ...complaint, evidence }, { actor: 'rana' });

  test('a buyer is heard even if the charter allows no disputes about votes', () => {
    opens({}).then(opened);
    opens({ rule: { arbiters: 0, ruling: { hours: 1 } } }).then(opened);
  });

  test('requires a subject, a party to it, and no other open case', () => {
    opens({ matter: undefined }).thenRefused('NoSuchSubject');
    opens({ standing: undefined }).thenRefused('MayNotOpenCase');
    opens({ earlier: { case: 'other' } }).thenRefused('CaseOpenAlready', { case: 'other' });
  });

  test('cannot be used to appeal, but later events on the lot can start a new case', () => {
    const earlier = { case: 'other', ruledAt: 50 };
    const lotChanged = (changedAt: number) => opens({ earlier, matter: { ...matter, about: 'lot' }, changedAt });
    opens({ earlier }).thenRefused('CaseRuledAlready', { case: 'other' });
    lotChanged(49).thenRefused('CaseRuledAlready');
    expect(lotChanged(51).decision.accepted).toBe(true);
  });

  test('an outsider cannot get access to a member’s file by citing its hash', () => {
    opens({ filers: [null] }, ['hash']).thenRefused('EvidenceNotFiled');
    opens({ filers: ['kim'] }, ['hash']).thenRefused('EvidenceOfAnother');
    expect(opens({ filers: ['rana'] }, ['hash']).decision.accepted).toBe(true);
  });
});

describe('a statement', () => {
  const states = (actor: string, side: string | undefined, ...past: CaseEvent[]) =>
    given(caseStatementDecider, opened, past, { side, isMember: actor !== 'stranger', filers: [] }).when(
      'AddCaseStatement',
      { ...on, ...complaint },
      { actor },
    );
  const byKim: CaseEvent = { type: 'CaseStatementAdded', data: { ...of, ...complaint, by: 'kim' } };

  test('comes from a party or from any member, but never from a judge', () => {
    states('kim', undefined).then(byKim);
    states('stranger', undefined).thenRefused('NotInTheCase');
    states('oren', 'us', drawn(['oren'])).thenRefused('JudgeTakesNoSide');
  });

  test('cannot be crowded out by the other side', () => {
    const many = Array.from({ length: 20 }, () => byKim);
    states('kim', 'us', ...many).thenRefused('TooManyStatements');
    expect(states('rana', 'buyer', ...many).decision.accepted).toBe(true);
  });
});

describe('correcting a statement', () => {
  const corrected = (statement: string): CaseEvent => ({
    type: 'CaseStatementCorrected',
    data: { ...of, entry: 1, by: 'rana', statement },
  });
  const corrects = ({ actor = 'rana', key = '1', now = NOON, ...context }, ...past: CaseEvent[]) =>
    given(caseCorrectionDecider, opened, past, {
      side: 'buyer',
      isMember: false,
      filers: [],
      ...context,
    }).when('CorrectCaseStatement', { ...on, key, statement: 'Too wet' }, { actor, now });

  test('is allowed only for its author, while they are still involved in the case', () => {
    corrects({}).then(corrected('Too wet'));
    corrects({ actor: 'a colleague' }).thenRefused('NotYourStatement');
    corrects({ key: '2' }).thenRefused('NotYourStatement');
    corrects({ side: undefined }).thenRefused('NotInTheCase');
  });

  test('is refused after the first opinion, or once the case has ended', () => {
    corrects({}, drawn(['iva', 'oren', 'zara']), opinion('iva', 'upheld')).thenRefused('HeardAlready');
    corrects({ now: UNTIL }).thenRefused('CaseClosed');
  });

  test('is allowed only a limited number of times', () => {
    const many = Array.from({ length: MAX_CORRECTIONS }, (_, n) => corrected(`Short by ${n} kg`));
    corrects({}, ...many.slice(1)).then(corrected('Too wet'));
    corrects({}, ...many).thenRefused('TooManyCorrections');
  });
});

describe('the draw', () => {
  const draws = (arbiter: string[], steward: string[], barred: string[]) =>
    given(drawJudgesDecider, opened, {
      holders: { arbiter, steward },
      members: () => [],
      barred,
      formerHolders: [],
      steppedAsideBefore: [],
      seed: 'seed',
    }).when('DrawCaseJudges', on);

  test('picks arbiters, or stewards if every arbiter is barred', () => {
    draws(['ada'], ['zara'], []).then(drawn(['ada'], 'arbiter'));
    draws(['ada', 'rana'], ['zara'], ['ada']).then(drawn(['zara']));
  });

  test('gives an odd number of judges, so there is no tie', () => {
    expect(draws([], ['iva', 'oren', 'zara'], ['zara']).state).toMatchObject({
      bench: { judges: [expect.stringMatching(/iva|oren/)] },
    });
  });

  test('leaves the case open for statements if everybody is barred', () => {
    expect(draws([], ['zara'], ['zara']).then(drawn([])).state.status).toBe('open');
  });
});

describe('a judge who steps aside', () => {
  const town = { holders: { arbiter: [], steward: ['iva', 'kim'] }, members: () => ['iva', 'kim', 'mara', 'rana'] };
  const stepsAside = (actor: string, ...past: CaseEvent[]) =>
    given(drawJudgesDecider, opened, drawn(['iva']), past, {
      ...town,
      holds: () => true,
      barred: ['kim'],
      steppedAsideBefore: [],
      seed: 'seed',
    }).when('StepAsideFromCase', on, { actor });
  const replaced: CaseEvent = {
    type: 'CaseJudgeReplaced',
    data: { ...of, before: 'iva', judge: 'mara', from: { office: 'member', candidates: ['mara'] } },
  };

  test('is replaced by an uninvolved member if no office holder is left', () => {
    stepsAside('iva').then(replaced);
    stepsAside('iva', replaced).thenRefused('NotAJudgeOfTheCase');
    stepsAside('mara', replaced).thenRefused('NobodyToStepIn');
  });

  test('can do so only before giving an opinion', () => {
    stepsAside('iva', opinion('iva', 'upheld')).thenRefused('TooLateToStepAside');
  });
});

describe('the ruling', () => {
  const HALF_TIME = after(NOON, { days: 3, hours: 12 });
  const finds = (
    judge: string,
    finding: Finding,
    past: CaseEvent[] = [],
    role: 'steward' | 'keeper' = 'steward',
    now = HALF_TIME,
  ) => {
    const standing = folded(membership, {
      type: 'MemberAdmitted',
      data: { person: judge, roles: ['member', role], as: 'admitted' },
    });
    return given(caseOpinionDecider, opened, drawn(['iva', 'oren', 'zara']), past, { membership: standing }).when(
      'GiveCaseOpinion',
      { ...on, finding, reasons: 'Because' },
      { actor: judge, now },
    );
  };

  test('needs a majority of the judges, and only a judge’s latest opinion counts', () => {
    finds('iva', 'upheld').then(opinion('iva', 'upheld'));
    finds('iva', 'upheld', [opinion('iva', 'upheld')]).then(opinion('iva', 'upheld'));
    finds('iva', 'rejected', [opinion('iva', 'upheld'), opinion('oren', 'rejected')]).then(opinion('iva', 'rejected'), {
      type: 'CaseRuled',
      data: { ...of, finding: 'rejected', for: 0, against: 2 },
    });
  });

  test('waits until the other side has answered, or half of the time has passed', () => {
    const answer: CaseEvent = { type: 'CaseStatementAdded', data: { ...of, ...complaint, by: 'kim', party: 'us' } };
    finds('iva', 'upheld', [], 'steward', NOON).thenRefused('OtherSideNotHeard', { awaited: ['us'], until: HALF_TIME });
    finds('iva', 'upheld', [answer], 'steward', NOON).then(opinion('iva', 'upheld'));
  });

  test('can only be given by judges who were drawn and still hold office', () => {
    finds('kim', 'upheld').thenRefused('NotAJudgeOfTheCase');
    finds('iva', 'upheld', [], 'keeper').thenRefused('NotAJudgeOfTheCase');
  });
});

describe('a case without a ruling', () => {
  test('can be withdrawn by the person who opened it, until its deadline', () => {
    const open = given(withdrawCaseDecider, opened);
    open.when('WithdrawCase', on, { actor: 'rana' }).then({ type: 'CaseWithdrawn', data: { ...of, by: 'rana' } });
    open.when('WithdrawCase', on, { actor: 'kim' }).thenRefused('NotYourCase');
    open.when('WithdrawCase', on, { actor: 'rana', now: UNTIL }).thenRefused('CaseClosed');
  });

  test('lapses at its deadline', () => {
    given(caseDeadlineProcess, opened).thenRuns(of.case, { command: 'LapseCase', body: on }, UNTIL);
    given(lapseCaseDecider, opened).when('LapseCase', on).thenRefused('CaseStepNotDue');
    given(lapseCaseDecider, opened).when('LapseCase', on, { now: UNTIL }).then({ type: 'CaseLapsed', data: of });
  });

  test('needs no draw once it is withdrawn', () => {
    given(caseDrawProcess, opened, { type: 'CaseWithdrawn', data: { ...of, by: 'rana' } }).thenOwed();
  });
});

test('only members and representatives can file evidence', () => {
  const files = (standing: object) =>
    given(caseEvidenceDecider, { viewer: { ...VISITOR, ...standing } }).when('FileCaseEvidence', {
      hash: 'a'.repeat(64),
      size: 9,
      mediaType: 'text/plain',
    });
  files({ person: 'applicant' }).thenRefused('MayNotFileCaseEvidence');
  expect(files({ member: true }).decision.accepted).toBe(true);
  expect(files({ parties: ['buyer'] }).decision.accepted).toBe(true);
});
