// Decides on importing a ticket file. Each part is checked against the keeper's rights and the protocols at the time it
// is recorded.
import { accept, decider, refuse, Rejection, type Act } from '#kernel';
import { requireAllowedPlace } from '../movements/destination.ts';
import type { Holder } from '../lot-state/holder.ts';
import { decideRegistration, type IntakeContext } from '../lots/intake.ts';
import type { CustodyModel } from '../lot-state/lot.events.ts';
import type { AnyLotEvent, Lot } from '../lot-state/lot.ts';
import { assertLotUnlocked } from '../movements/in-hand.ts';
import { Movement } from '../movements/movement.ts';
import { placeFieldsOf, type Place } from '../movements/place.ts';
import { groupByReason, Findings } from './reading/findings.ts';
import type { AcceptTicketFile, RecordTickets, StageTickets } from './ticket-file.commands.ts';
import type { Destination, TicketIntake, TicketFileEvent } from './ticket-file.events.ts';

export const ticketStagingDecider = decider<TicketFileEvent, readonly TicketIntake[]>()({
  name: 'ticket-part',
  initial: [],
  evolve: (intakes, { type, data }) => (type === 'TicketsStaged' ? data.intakes : intakes),
  decide: { StageTickets: ({ intakes }: StageTickets) => accept({ type: 'TicketsStaged', data: { intakes } }) },
});

export interface Candidate {
  readonly intake: TicketIntake;
  readonly isKnown: boolean;
  /** The target heap's state before this part. */
  readonly heap: Lot;
  readonly place: Place;
  readonly host: Holder | undefined;
  readonly context: IntakeContext;
}

type Context = Act & { readonly candidates: readonly Candidate[] };

/** `parts` lists the parts that are not yet recorded. */
type TicketFile = (Destination & { readonly keeper: string; readonly parts: readonly string[] }) | null;

const registerCandidate = (
  { intake: { lines: _lines, into: _into, inCount: _inCount, ...lot }, place, context }: Candidate,
  model: CustodyModel = 'segregated',
) => decideRegistration({ ...lot, ...placeFieldsOf(place), model }, context);

/** Registers a load and merges it into its heap. Returns undefined if the heap cannot take it. */
function tryMergeIntoHeap(candidate: Candidate, heap: Lot): Movement | undefined {
  const {
    intake: { lot, occurredAt, inCount },
    place,
    context,
  } = candidate;
  if (heap.status !== 'held' || heap.place !== placeFieldsOf(place).place) return undefined;
  try {
    assertLotUnlocked(heap);
    const movement = new Movement(context, [heap], occurredAt);
    movement.add(registerCandidate(candidate, heap.model));
    movement.merge(lot, heap.lot, inCount);
    return movement;
  } catch (error) {
    if (error instanceof Rejection) return undefined;
    throw error;
  }
}

/** Registers a load as a separate lot. Returns undefined if it is refused. */
function tryRegisterSeparately(candidate: Candidate): Movement | undefined {
  const registered = registerCandidate(candidate);
  if (registered instanceof Rejection) return undefined;
  const movement = new Movement(candidate.context, []);
  movement.add(registered);
  return movement;
}

/** Skips refused loads instead of refusing the whole part, which would block the rest of the file. */
function recordPart(candidates: readonly Candidate[]) {
  const findings = new Findings();
  const events: AnyLotEvent[] = [];
  const changed = new Map<string, Lot>();
  const counts = { recorded: 0, keptApart: 0 };
  for (const candidate of candidates) {
    const {
      intake: { lot, into, lines },
      isKnown,
      heap,
    } = candidate;
    const merged = into && !isKnown ? tryMergeIntoHeap(candidate, changed.get(into) ?? heap) : undefined;
    const movement = isKnown ? undefined : (merged ?? tryRegisterSeparately(candidate));
    if (!movement) {
      findings.skipLines(isKnown ? 'overtaken' : 'refused', ...lines);
      continue;
    }
    const filled = into && merged ? into : lot;
    changed.set(filled, movement.lot(filled));
    events.push(...movement.events);
    counts.recorded += 1;
    if (into && !merged) counts.keptApart += 1;
  }
  return { events, ...counts, skipped: groupByReason(findings.skipped) };
}

export const ticketFileDecider = decider<TicketFileEvent | AnyLotEvent, TicketFile>()({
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
        const outcome = registerCandidate({
          ...candidate,
          place: requireAllowedPlace(candidate.context.custodian, candidate),
        });
        if (!(outcome instanceof Rejection)) continue;
        const {
          lines: [line],
          material,
        } = candidate.intake;
        return refuse(Rejection.fromJSON({ ...outcome.toJSON(), details: { ...outcome.details, line, material } }));
      }
      return accept({ type: 'TicketFileAccepted', data: { file: newId(), keeper: actor, ...file } });
    },

    RecordTickets({ file }: RecordTickets, state: TicketFile, { candidates }: Context) {
      if (!state || state.parts.length === 0) return accept();
      const { events, ...progress } = recordPart(candidates);
      const data = { file, keeper: state.keeper, ...progress, partsLeft: state.parts.length - 1 };
      return accept<TicketFileEvent | AnyLotEvent>(...events, { type: 'TicketsRecorded', data });
    },
  },
});
