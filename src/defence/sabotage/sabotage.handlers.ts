// Command handlers for evidence and corroboration. Reporting sabotage also raises the alarm, so the incidents module
// handles it.
import { CommandHandler } from '@nestjs/cqrs';
import { evidenceDecider, evidenceStream, membership, memberStream } from '#community';
import { DeciderHandler } from '#http';
import type { Act } from '#kernel';
import { handles, type CommandBinding, type Load } from '#runtime';
import { FileEvidence } from '#community/evidence/evidence.commands.ts';
import { AddSabotageEvidence, CorroborateSabotage } from './sabotage.commands.ts';
import { addEvidenceDecider, corroborationDecider, sabotageStream } from './sabotage.ts';

const loadMembership = (load: Load, { actor }: Act) => ({ membership: load(membership, memberStream(actor)) });

/** Attaches files to an existing report. */
@CommandHandler(AddSabotageEvidence)
export class AddSabotageEvidenceHandler extends DeciderHandler(addEvidenceDecider, AddSabotageEvidence, {
  stream: ({ sabotage }) => sabotageStream(sabotage),
  context: (command, load, act) => ({
    ...loadMembership(load, act),
    evidence: command.evidence.map((hash) => load(evidenceDecider, evidenceStream(hash))),
  }),
}) {}

export const defenceBindings: readonly CommandBinding[] = [
  handles(evidenceDecider, [FileEvidence], {
    stream: ({ hash }) => evidenceStream(hash),
    context: (_, load, act) => loadMembership(load, act),
  }),
  handles(corroborationDecider, [CorroborateSabotage], {
    stream: ({ sabotage }) => sabotageStream(sabotage),
    context: (_, load, act) => loadMembership(load, act),
  }),
];
