// Decisions on a file of tickets. Every part is judged by the keeper's rights and the protocols in force when it is recorded.
import { accept, decider, refuse, Rejection, type Act } from '../../kernel/index.ts';
import { registration, type IntakeContext } from '../lots/intake.ts';
import type { LotEvent } from '../lots/lot.events.ts';
import { at, type Place } from '../movements/place.ts';
import { byReason, Findings } from './reading/findings.ts';
import type { AcceptTicketFile, RecordTickets, StageTickets } from './ticket-file.commands.ts';
import type { Destination, Intake, TicketFileEvent } from './ticket-file.events.ts';

export const stagedPart = decider<TicketFileEvent, readonly Intake[]>()({
  name: 'ticket-part',
  initial: [],
  evolve: (intakes, { type, data }) => (type === 'TicketsStaged' ? data.intakes : intakes),
  decide: { StageTickets: ({ intakes }: StageTickets) => accept({ type: 'TicketsStaged', data: { intakes } }) },
});

export interface Candidate {
  readonly intake: Intake;
  readonly isKnown: boolean;
  readonly place: Place;
  readonly context: IntakeContext;
}

type Context = Act & { readonly candidates: readonly Candidate[] };

/** `parts`: those not yet recorded. */
type TicketFile = (Destination & { readonly keeper: string; readonly parts: readonly string[] }) | null;

const register = ({ intake: { lines: _lines, ...lot }, place, context }: Candidate) =>
  registration({ ...lot, ...at(place), model: 'segregated' }, context);

export const ticketFile = decider<TicketFileEvent | LotEvent, TicketFile>()({
  name: 'ticket-file',
  initial: null,
  evolve(file, { type, data }) {
    if (type === 'TicketsRecorded') return file && { ...file, parts: file.parts.slice(1) };
    if (type !== 'TicketFileAccepted') return file;
    const { owner, custodian, place, keeper, parts } = data;
    return { owner, custodian, place, keeper, parts };
  },
  decide: {
    AcceptTicketFile({ file }: AcceptTicketFile, _: TicketFile, { candidates, actor, newId }: Context) {
      for (const candidate of candidates) {
        const outcome = register(candidate);
        if (!(outcome instanceof Rejection)) continue;
        const { lines: [line], material } = candidate.intake;
        return refuse(Rejection.fromJSON({ ...outcome.toJSON(), details: { ...outcome.details, line, material } }));
      }
      return accept({ type: 'TicketFileAccepted', data: { file: newId(), keeper: actor, ...file } });
    },

    RecordTickets({ file }: RecordTickets, state: TicketFile, { candidates }: Context) {
      if (!state || state.parts.length === 0) return accept();
      const findings = new Findings();
      const lots = candidates.flatMap((candidate) => {
        const outcome = candidate.isKnown ? undefined : register(candidate);
        if (outcome && !(outcome instanceof Rejection)) return [outcome];
        findings.skip(outcome ? 'refused' : 'known', ...candidate.intake.lines);
        return [];
      });
      const progress = { recorded: lots.length, skipped: byReason(findings.skipped), partsLeft: state.parts.length - 1 };
      return accept<TicketFileEvent | LotEvent>(...lots, { type: 'TicketsRecorded', data: { file, keeper: state.keeper, ...progress } });
    },
  },
});
