import { CommandHandler } from '@nestjs/cqrs';
import { material, materialStream, memberStream, membership, party, partyStream } from '#community';
import { DeciderHandler } from '#http';
import { ReportAttempt, WithdrawAttemptReport } from './report.commands.ts';
import { reportAttemptDecider, reportStream, withdrawReportDecider } from './report.ts';

@CommandHandler(ReportAttempt)
export class ReportAttemptHandler extends DeciderHandler(reportAttemptDecider, ReportAttempt, {
  stream: (_, act) => reportStream(act.newId()),
  context: (command, load, { actor }) => ({
    membership: load(membership, memberStream(actor)),
    party: command.party === undefined ? undefined : load(party, partyStream(command.party)),
    material: command.material === undefined ? undefined : load(material, materialStream(command.material)),
  }),
}) {}

@CommandHandler(WithdrawAttemptReport)
export class WithdrawAttemptReportHandler extends DeciderHandler(withdrawReportDecider, WithdrawAttemptReport, {
  stream: ({ report }) => reportStream(report),
}) {}
