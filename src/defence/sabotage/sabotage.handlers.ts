// Command handlers for sabotage reports.
import { CommandHandler } from '@nestjs/cqrs';
import {
  charter,
  CHARTER_STREAM,
  evidenceDecider,
  evidenceStream,
  membership,
  memberStream,
  party,
  partyStream,
} from '#community';
import { DeciderHandler } from '#http';
import { loadChosenScene } from '../incidents/index.ts';
import { reportSabotageDecider } from './report.decider.ts';
import { AddSabotageEvidence, CorroborateSabotage, DeclineToCorroborate, ReportSabotage } from './sabotage.commands.ts';
import { addEvidenceDecider, corroborationDecider, sabotageStream } from './sabotage.ts';

/** Records a report for other members to corroborate, and raises the alarm there. */
@CommandHandler(ReportSabotage)
export class ReportSabotageHandler extends DeciderHandler(reportSabotageDecider, ReportSabotage, {
  stream: (_, act) => sabotageStream(act.newId()),
  context: ({ facility, site = facility, newPlace, evidence = [] }, load, act) => ({
    membership: load(membership, memberStream(act.actor)),
    charter: load(charter, CHARTER_STREAM),
    facility: facility === undefined ? undefined : load(party, partyStream(facility)),
    evidence: evidence.map((hash) => load(evidenceDecider, evidenceStream(hash))),
    scene: loadChosenScene({ site, newPlace }, load, act),
  }),
}) {}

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

@CommandHandler(DeclineToCorroborate)
export class DeclineToCorroborateHandler extends DeciderHandler(corroborationDecider, DeclineToCorroborate, {
  stream: ({ sabotage }) => sabotageStream(sabotage),
  context: (_, load, act) => ({ membership: load(membership, memberStream(act.actor)) }),
}) {}
