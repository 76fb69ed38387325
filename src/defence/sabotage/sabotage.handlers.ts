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
import type { Act } from '#kernel';
import type { Load } from '#runtime';
import { WithdrawIncidentNote } from '../incidents/incident.commands.ts';
import { incidentFold, incidentStream, loadChosenScene, loadSceneOfIncident } from '../incidents/index.ts';
import { reportCorrectionDecider } from './correction.decider.ts';
import { loadNoteContext, noteWithdrawalDecider } from './note-withdrawal.decider.ts';
import { reportSabotageDecider } from './report.decider.ts';
import {
  AddSabotageEvidence,
  CorrectSabotageReport,
  CorroborateSabotage,
  DeclineToCorroborate,
  ReportSabotage,
  WithdrawSabotageStatement,
} from './sabotage.commands.ts';
import { addEvidenceDecider, corroborationDecider, incidentOfReportFold, sabotageStream } from './sabotage.ts';

/** Records a report for other members to corroborate, and raises the alarm there. */
@CommandHandler(ReportSabotage)
export class ReportSabotageHandler extends DeciderHandler(reportSabotageDecider, ReportSabotage, {
  stream: (_, act) => sabotageStream(act.newId()),
  context: async ({ facility, site = facility, newPlace, incident, evidence = [] }, load, act) => ({
    membership: load(membership, memberStream(act.actor)),
    charter: load(charter, CHARTER_STREAM),
    facility: facility === undefined ? undefined : load(party, partyStream(facility)),
    evidence: evidence.map((hash) => load(evidenceDecider, evidenceStream(hash))),
    scene:
      incident === undefined
        ? await loadChosenScene({ site, newPlace }, load, act)
        : loadSceneOfIncident(incident, load),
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

const reportStreams = {
  stream: ({ sabotage }: { readonly sabotage: string }) => sabotageStream(sabotage),
  context: (_: object, load: Load, act: Act) => ({ membership: load(membership, memberStream(act.actor)) }),
};

const witnessStreams = {
  ...reportStreams,
  context(command: { readonly sabotage: string }, load: Load, act: Act) {
    const id = load(incidentOfReportFold, sabotageStream(command.sabotage));
    const incident = id === null ? undefined : load(incidentFold, incidentStream(id));
    const hasFinding = incident?.status !== 'absent' && incident?.finding !== undefined;
    return { ...reportStreams.context(command, load, act), hasFinding };
  },
};

@CommandHandler(CorroborateSabotage)
export class CorroborateSabotageHandler extends DeciderHandler(
  corroborationDecider,
  CorroborateSabotage,
  witnessStreams,
) {}

@CommandHandler(DeclineToCorroborate)
export class DeclineToCorroborateHandler extends DeciderHandler(
  corroborationDecider,
  DeclineToCorroborate,
  witnessStreams,
) {}

@CommandHandler(CorrectSabotageReport)
export class CorrectSabotageReportHandler extends DeciderHandler(
  reportCorrectionDecider,
  CorrectSabotageReport,
  reportStreams,
) {}

@CommandHandler(WithdrawSabotageStatement)
export class WithdrawSabotageStatementHandler extends DeciderHandler(
  reportCorrectionDecider,
  WithdrawSabotageStatement,
  reportStreams,
) {}

@CommandHandler(WithdrawIncidentNote)
export class WithdrawIncidentNoteHandler extends DeciderHandler(noteWithdrawalDecider, WithdrawIncidentNote, {
  stream: ({ incident }) => incidentStream(incident),
  context: loadNoteContext,
}) {}
