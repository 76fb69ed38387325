import { CommandHandler } from '@nestjs/cqrs';
import { DeciderHandler } from '#http';
import type { StreamsOf } from '#runtime';
import { saleStream } from '../lot-state/lot.events.ts';
import {
  ConfirmBreachReport,
  DeclineBreachReport,
  ExplainBreach,
  ReportBreach,
  WithdrawBreachReport,
} from './breach.commands.ts';
import { loadConfirmers, loadConfirmingContext, loadReportingContext } from './breach.context.ts';
import { breachAnswerDecider, breachConfirmationDecider, breachReportingDecider } from './breach.decider.ts';
import { breachStream } from './breach.events.ts';

@CommandHandler(ReportBreach)
export class ReportBreachHandler extends DeciderHandler(breachReportingDecider, ReportBreach, {
  stream: (_, act) => breachStream(act.newId()),
  context: loadReportingContext,
}) {}

@CommandHandler(ConfirmBreachReport)
export class ConfirmBreachReportHandler extends DeciderHandler(breachConfirmationDecider, ConfirmBreachReport, {
  stream: (_, act) => saleStream(act.newId()),
  context: loadConfirmingContext,
}) {}

const answerStreams: StreamsOf<typeof breachAnswerDecider> = {
  stream: ({ breach }) => breachStream(breach),
  context: (_, load, __, report) => ({ confirmers: loadConfirmers(report, load) }),
};

@CommandHandler(ExplainBreach)
export class ExplainBreachHandler extends DeciderHandler(breachAnswerDecider, ExplainBreach, answerStreams) {}

@CommandHandler(DeclineBreachReport)
export class DeclineBreachReportHandler extends DeciderHandler(
  breachAnswerDecider,
  DeclineBreachReport,
  answerStreams,
) {}

@CommandHandler(WithdrawBreachReport)
export class WithdrawBreachReportHandler extends DeciderHandler(
  breachAnswerDecider,
  WithdrawBreachReport,
  answerStreams,
) {}
