// The decider with which a report's author corrects it, and they or a witness withdraw their words.
import { checkCorrection, isMember } from '#community';
import { accept, decider, defined, instantOf, msOf, refuse, type Decision } from '#kernel';
import type { CorrectSabotageReport, WithdrawSabotageStatement } from './sabotage.commands.ts';
import { isLongAgo, sabotageFold, sabotageRejections as rejections } from './sabotage.ts';
import type { CorroborationContext, Sabotage, SabotageEvent } from './sabotage.ts';

const TO_THE_MINUTE = 'yyyy-mm-ddThh:mm'.length;

export const reportCorrectionDecider = decider<SabotageEvent, Sabotage>()({
  ...sabotageFold,
  decide: {
    CorrectSabotageReport(
      command: CorrectSabotageReport,
      report: Sabotage,
      context: CorroborationContext,
    ): Decision<SabotageEvent> {
      if (!isMember(context.membership)) return refuse(rejections.MayNotReport());
      if (report.status === 'absent') return refuse(rejections.NoSuchReport());
      if (context.actor !== report.reporter) return refuse(rejections.NotTheReporter());
      const { sabotage, statement } = command;
      const occurredAt = command.occurredAt === undefined ? undefined : instantOf(msOf(command.occurredAt));
      if (occurredAt !== undefined && occurredAt > report.reportedAt) return refuse(rejections.HappenedAfterReport());
      // A report from before 2.0 can have any date, and its author may keep it. The form drops its seconds.
      const isKept = occurredAt?.slice(0, TO_THE_MINUTE) === report.occurredAt?.slice(0, TO_THE_MINUTE);
      if (!isKept && isLongAgo(occurredAt, report.reportedAt)) return refuse(rejections.HappenedLongAgo());
      const fault = checkCorrection(report);
      if (fault) return refuse(fault);
      const data = { sabotage, by: context.actor, statement, ...defined({ facility: report.facility, occurredAt }) };
      return accept({ type: 'SabotageReportCorrected', data });
    },

    WithdrawSabotageStatement(
      { sabotage }: WithdrawSabotageStatement,
      state: Sabotage,
      context: CorroborationContext,
    ): Decision<SabotageEvent> {
      const { membership, actor: by } = context;
      if (!isMember(membership)) return refuse(rejections.MayNotReport());
      if (state.status === 'absent') return refuse(rejections.NoSuchReport());
      const isWitness = state.corroborators.includes(by);
      if (!isWitness && by !== state.reporter) return refuse(rejections.NotTheReporter());
      if (isWitness ? !state.quoted.includes(by) : state.isWithdrawn)
        return refuse(rejections.StatementWithdrawnAlready());
      const data = { sabotage, by, ...defined({ facility: state.facility }) };
      return accept({ type: isWitness ? 'WitnessStatementWithdrawn' : 'SabotageStatementWithdrawn', data });
    },
  },
});
