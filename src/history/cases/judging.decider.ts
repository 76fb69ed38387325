// Deciders for judging a case: drawing the judges, stepping aside, giving opinions, closing a remedy, and lapsing at
// the deadline. A ruling moves no material.
import { holdsRole, type Membership } from '#community';
import {
  type Candidates,
  drawPanel,
  type DrawTerms,
  findSuccessor,
  type Holds,
  panelRejections,
  roleRequiredOf,
  undertakingSettledEvent,
} from '#governance';
import { accept, type Act, decider, type Decision, defined, refuse } from '#kernel';
import { listRemedyClosers, seatKey, type CaseEvent, type RemedyEvent, type Roster } from '#custody';
import type {
  CloseRemedy,
  DrawCaseJudges,
  GiveCaseOpinion,
  LapseCase,
  ReplaceCaseJudge,
  StepAsideFromCase,
} from './case.commands.ts';
import { listYetToAnswer, caseFold, tallyOpinions, type Case, type KnownCase } from './case.ts';
import { caseEventFields, decideIfOpen } from './case.decider.ts';
import { caseRejections as rejections } from './rejections.ts';

interface DrawContext extends Candidates, Act {
  readonly holds: Holds;
  /**
   * The people who may not judge: everybody who was involved in what happened, is a party to the case or represents
   * one.
   */
  readonly barred: readonly string[];
  /** They are drawn only if nobody else is left. */
  readonly formerHolders: readonly string[];
  /**
   * The seed for the random draw. It depends only on the case's subject, so withdrawing and reopening a case draws the
   * same judges.
   */
  readonly seed: string;
  /** Whoever stepped aside from an earlier case about the same subject, or spoke in it. */
  readonly steppedAsideBefore: readonly string[];
  readonly earlierComplainants?: readonly string[];
}

const drawTermsFor = (
  { statements, steppedAside }: KnownCase,
  {
    holders,
    stewardsThen = [],
    members,
    barred,
    formerHolders,
    steppedAsideBefore,
    earlierComplainants = [],
  }: DrawContext,
): DrawTerms => ({
  holders,
  stewardsThen,
  members,
  earlierComplainants,
  lastResort: formerHolders,
  steppedAside: [...steppedAsideBefore, ...steppedAside],
  isBarred: (person) => barred.includes(person) || statements.some(({ by }) => by === person),
});

const replaceJudge = (before: string, state: Case, context: DrawContext, because?: 'left') =>
  decideIfOpen(state, context.now, (open) => {
    const { seed, holds } = context;
    const { bench, opinions, named } = open;
    if (!bench?.judges.includes(before)) return refuse(rejections.NotAJudgeOfTheCase());
    if (before in opinions) return refuse(panelRejections.TooLateToStepAside());
    const next = findSuccessor(seed, drawTermsFor(open, context), { named, judges: bench.judges }, holds);
    if (!next) return refuse(panelRejections.NobodyToStepIn());
    return accept({
      type: 'CaseJudgeReplaced',
      data: { ...caseEventFields(open), before, ...next, ...defined({ because }) },
    });
  });

export const drawJudgesDecider = decider<CaseEvent, Case>()({
  ...caseFold,
  decide: {
    DrawCaseJudges(_: DrawCaseJudges, state, context: DrawContext): Decision<CaseEvent> {
      if (state.status !== 'open' || state.bench) return refuse(rejections.CaseStepNotDue());
      const { seed } = context;
      const draw = drawPanel(seed, drawTermsFor(state, context), state.panel, state.named);
      return accept({ type: 'CaseJudgesDrawn', data: { ...caseEventFields(state), seed, ...draw } });
    },

    StepAsideFromCase: (_: StepAsideFromCase, state, context: DrawContext) =>
      replaceJudge(context.actor, state, context),

    /** If nobody can step in, the seat stays empty, and the ruling needs the same majority as before. */
    ReplaceCaseJudge({ case: id, person }: ReplaceCaseJudge, state, context: DrawContext): Decision<CaseEvent> {
      const decision = replaceJudge(person, state, context, 'left');
      return decision.accepted
        ? decision
        : refuse(rejections.CaseStepNotDue(), undertakingSettledEvent(seatKey(id, person)));
    },
  },
});

interface OpinionContext extends Act, Pick<DrawContext, 'barred'> {
  readonly membership: Membership;
}

function openRemedy(upheld: KnownCase, judges: readonly string[], barred: readonly string[]): RemedyEvent[] {
  const { about, lot, isLoad, named, statements } = upheld;
  if (about === 'refusal' || lot === undefined) return [];
  // A judge who has since come to represent a party, or has acted on the lot, is still a judge.
  const people = new Set([...barred, ...named, ...statements.map(({ by }) => by)]);
  const involved = [...people].filter((person) => !judges.includes(person));
  return [{ type: 'RemedyOpened', data: { case: upheld.case, lot, ...defined({ isLoad }), judges, involved } }];
}

export const caseOpinionDecider = decider<CaseEvent | RemedyEvent, Case>()({
  ...caseFold,
  decide: {
    GiveCaseOpinion: (
      { finding, reasons }: GiveCaseOpinion,
      state,
      { membership, barred, actor: judge, now }: OpinionContext,
    ) =>
      decideIfOpen(state, now, (open) => {
        const { bench, opinions } = open;
        if (!bench?.judges.includes(judge) || !holdsRole(membership, roleRequiredOf(judge, bench)))
          return refuse(rejections.NotAJudgeOfTheCase());
        const awaited = listYetToAnswer(open, open.answerBy, now);
        if (awaited.length > 0) return refuse(panelRejections.OtherSideNotHeard({ awaited, until: open.answerBy }));
        const given: CaseEvent = {
          type: 'CaseOpinionGiven',
          data: { ...caseEventFields(open), judge, finding, reasons },
        };
        const { finding: ruled, ...votes } = tallyOpinions({ bench, opinions: { ...opinions, [judge]: finding } });
        if (!ruled) return accept(given);
        return accept<CaseEvent | RemedyEvent>(
          given,
          { type: 'CaseRuled', data: { ...caseEventFields(open), finding: ruled, ...votes } },
          ...(ruled === 'upheld' ? openRemedy(open, bench.judges, barred) : []),
        );
      }),
  },
});

export const closeRemedyDecider = decider<CaseEvent | RemedyEvent, Case>()({
  ...caseFold,
  decide: {
    CloseRemedy(
      { note }: CloseRemedy,
      state,
      { actor, roster }: Act & { readonly roster: Roster },
    ): Decision<RemedyEvent> {
      if (state.status === 'absent') return refuse(rejections.NoSuchCase());
      const { remedy, parties } = state;
      if (!remedy) return refuse(rejections.NoRemedyOpen());
      if (!listRemedyClosers(remedy, roster).includes(actor)) return refuse(rejections.NotAJudgeOfTheCase());
      return accept({ type: 'RemedyClosed', data: { case: remedy.case, lot: remedy.lot, parties, by: actor, note } });
    },
  },
});

export const lapseCaseDecider = decider<CaseEvent, Case>()({
  ...caseFold,
  decide: {
    LapseCase: (_: LapseCase, state, { now }: Act): Decision<CaseEvent> =>
      state.status === 'open' && now >= state.until
        ? accept({ type: 'CaseLapsed', data: caseEventFields(state) })
        : refuse(rejections.CaseStepNotDue()),
  },
});
