// Deciders for judging a case: drawing the judges, giving opinions, and lapsing at the deadline. A ruling moves no
// material.
import { holdsRole, drawCandidates, type Membership } from '#community';
import { panelSizeFor } from '#governance';
import { accept, decider, refuse, type Act, type Decision } from '#kernel';
import { findEligibleJudges, type OfficeHolders } from './bench.ts';
import type { DrawCaseJudges, GiveCaseOpinion, LapseCase } from './case.commands.ts';
import type { CaseEvent } from './case.events.ts';
import { listPartiesYetToAnswer, caseFold, tallyOpinions, type Case } from './case.ts';
import { caseEventFields, decideIfOpen } from './case.decider.ts';
import { caseRejections as rejections } from './rejections.ts';

interface DrawContext extends Act {
  /** The office holders at the time the case was opened. */
  readonly holders: OfficeHolders;
  /**
   * The people who may not judge: everybody who was involved in what happened, is a party to the case or represents
   * one.
   */
  readonly barred: readonly string[];
  /**
   * The seed for the random draw. It depends only on the case's subject, so withdrawing and reopening a case draws the
   * same judges.
   */
  readonly seed: string;
}

export const drawJudgesDecider = decider<CaseEvent, Case>()({
  ...caseFold,
  decide: {
    DrawCaseJudges(_: DrawCaseJudges, state, { holders, barred, seed }: DrawContext): Decision<CaseEvent> {
      if (state.status !== 'open' || state.bench) return refuse(rejections.CaseStepNotDue());
      const { office, candidates } = findEligibleJudges(holders, [...barred, ...state.speakers]);
      const judges = drawCandidates(seed, candidates, panelSizeFor(state.panel, candidates.length));
      return accept({ type: 'CaseJudgesDrawn', data: { ...caseEventFields(state), office, seed, candidates, judges } });
    },
  },
});

export const caseOpinionDecider = decider<CaseEvent, Case>()({
  ...caseFold,
  decide: {
    GiveCaseOpinion: (
      { finding, reasons }: GiveCaseOpinion,
      state,
      { membership, actor: judge, now }: Act & { readonly membership: Membership },
    ) =>
      decideIfOpen(state, now, (open) => {
        const { bench, opinions } = open;
        if (!bench?.judges.includes(judge) || !holdsRole(membership, bench.office))
          return refuse(rejections.NotAJudgeOfTheCase());
        const awaited = listPartiesYetToAnswer(open, open.answerBy, now);
        if (awaited.length > 0) return refuse(rejections.OtherSideNotHeard({ awaited, until: open.answerBy }));
        const given: CaseEvent = {
          type: 'CaseOpinionGiven',
          data: { ...caseEventFields(open), judge, finding, reasons },
        };
        const { finding: ruled, ...votes } = tallyOpinions({ bench, opinions: { ...opinions, [judge]: finding } });
        if (!ruled) return accept(given);
        return accept<CaseEvent>(given, {
          type: 'CaseRuled',
          data: { ...caseEventFields(open), finding: ruled, ...votes },
        });
      }),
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
