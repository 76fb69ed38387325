// The automatic steps of a case: drawing its judges, and letting it lapse at its deadline.
import { owes, process } from '#runtime';
import type { DrawCaseJudges, LapseCase } from './case.commands.ts';
import type { CaseEvent, OfCase } from './case.events.ts';

const itsCase = ({ data }: { readonly data: OfCase }): string => data.case;
const closings = { CaseRuled: itsCase, CaseWithdrawn: itsCase, CaseLapsed: itsCase };

export const caseDraw = process<CaseEvent>()({
  name: 'case-draw',
  version: 1,
  opens: { CaseOpened: ({ data }) => ({ key: data.case }) },
  discharges: { CaseJudgesDrawn: itsCase, ...closings },
  run: ({ key }) => owes<DrawCaseJudges>('DrawCaseJudges', { case: key }),
});

export const caseDeadline = process<CaseEvent>()({
  name: 'case-deadline',
  version: 1,
  opens: { CaseOpened: ({ data }) => ({ key: data.case, due: data.until }) },
  discharges: closings,
  run: ({ key }) => owes<LapseCase>('LapseCase', { case: key }),
});
