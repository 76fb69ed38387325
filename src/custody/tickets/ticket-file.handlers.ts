import type { Act } from '#kernel';
import { handles, type Load } from '#runtime';
import { loadDestination } from '../movements/destination.ts';
import { loadIntakeContext, type IntakeContext } from '../lots/intake.ts';
import { lotStream } from '../lot-state/lot.events.ts';
import { lotFold } from '../lot-state/lot.ts';
import { AcceptTicketFile, RecordTickets, StageTickets } from './ticket-file.commands.ts';
import { fileStream, partStream, type Destination, type TicketIntake } from './ticket-file.events.ts';
import { ticketFileDecider, ticketStagingDecider, type Candidate } from './ticket-file.ts';

function loadCandidates(intakes: readonly TicketIntake[], to: Destination, load: Load, act: Act): Candidate[] {
  const { place, host } = loadDestination(to.place, load);
  const contexts = new Map<string, IntakeContext>();
  return intakes.map((intake) => {
    const { material, lot, into } = intake;
    const context = contexts.get(material) ?? { ...act, ...loadIntakeContext({ ...to, material }, load, act) };
    contexts.set(material, context);
    const heap = into === undefined ? lotFold.initial : load(lotFold, lotStream(into));
    return { intake, place, host, context, heap, isKnown: load(lotFold, lotStream(lot)).status !== 'absent' };
  });
}

export const serviceCommands = [
  handles(ticketStagingDecider, [StageTickets], { stream: (_, { commandId }) => partStream(commandId) }),
  handles(ticketFileDecider, [AcceptTicketFile, RecordTickets], {
    stream: (command, act) => fileStream(command instanceof RecordTickets ? command.file : act.newId()),
    context(command, load, act, file) {
      if (command instanceof AcceptTicketFile)
        return { candidates: loadCandidates(command.samples, command.file, load, act) };
      if (!file?.parts[0]) return { candidates: [] };
      return {
        candidates: loadCandidates(load(ticketStagingDecider, partStream(file.parts[0])), file, load, {
          ...act,
          actor: file.keeper,
        }),
      };
    },
  }),
];
