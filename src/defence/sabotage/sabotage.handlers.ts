// Command handlers for adding evidence to a sabotage report, and for corroborating one. The handler for a new report is
// in incident.handlers.ts, because a report also raises the alarm.
import { CommandHandler } from '@nestjs/cqrs';
import { evidenceDecider, evidenceStream, membership, memberStream } from '#community';
import { DeciderHandler } from '#http';
import { AddSabotageEvidence, CorroborateSabotage } from './sabotage.commands.ts';
import { addEvidenceDecider, corroborationDecider, sabotageStream } from './sabotage.ts';

/** Attaches files to an existing report. */
@CommandHandler(AddSabotageEvidence)
export class AddSabotageEvidenceHandler extends DeciderHandler(addEvidenceDecider, AddSabotageEvidence, {
  stream: ({ sabotage }) => sabotageStream(sabotage),
  context: (command, load, act) => ({
    membership: load(membership, memberStream(act.actor)),
    evidence: command.evidence.map((hash) => load(evidenceDecider, evidenceStream(hash))),
  }),
}) {}

@CommandHandler(CorroborateSabotage)
export class CorroborateSabotageHandler extends DeciderHandler(corroborationDecider, CorroborateSabotage, {
  stream: ({ sabotage }) => sabotageStream(sabotage),
  context: (_, load, act) => ({ membership: load(membership, memberStream(act.actor)) }),
}) {}
