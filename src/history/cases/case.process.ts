// The automatic steps of a case: drawing its judges, and letting it lapse at its deadline.
import type { CaseEvent, OfCase } from '#custody';
import { commandToRun, process } from '#runtime';
import type { DrawCaseJudges, LapseCase } from './case.commands.ts';

const caseIdOf = ({ data }: { readonly data: OfCase }): string => data.case;
const closings = { CaseRuled: caseIdOf, CaseWithdrawn: caseIdOf, CaseLapsed: caseIdOf };

export const caseDrawProcess = process<CaseEvent>()({
  name: 'case-draw',
  version: 1,
  opens: { CaseOpened: ({ data }) => ({ key: data.case }) },
  discharges: { CaseJudgesDrawn: caseIdOf, ...closings },
  run: ({ key }) => commandToRun<DrawCaseJudges>('DrawCaseJudges', { case: key }),
});

export const caseDeadlineProcess = process<CaseEvent>()({
  name: 'case-deadline',
  version: 1,
  opens: { CaseOpened: ({ data }) => ({ key: data.case, due: data.until }) },
  discharges: closings,
  run: ({ key }) => commandToRun<LapseCase>('LapseCase', { case: key }),
});
