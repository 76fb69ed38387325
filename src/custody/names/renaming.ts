// Decides on correcting a material's name, a place's name or a load's source.
import {
  communityRejections,
  holdsRole,
  isMember,
  material,
  decideRenamingStep,
  type Material,
  type MaterialEvent,
  type Membership,
  type RenamingContext,
} from '#community';
import {
  accept,
  add,
  decider,
  ignoreUnknown,
  refuse,
  Rejection,
  type Act,
  type Decision,
  type Quantity,
} from '#kernel';
import { quantityInUnit } from '../ledger/entries.ts';
import type { LedgerEntryRow, LedgerTables } from '../ledger/ledger.view.ts';
import { actsFor, type Holder } from '../lot-state/holder.ts';
import { placeFold, type Place, type PlaceEvent } from '../movements/place.ts';
import { movementRejections } from '../movements/rejections.ts';
import type { CorrectSource, RenameMaterial, RenamePlace } from './name.commands.ts';
import { nameRejections as rejections } from './rejections.ts';
import type { SourceCorrected } from './source.events.ts';

interface RenameContext extends Act {
  readonly membership: Membership;
  /** Whether another material, or another place of the same party, already has this name. */
  readonly isTaken: boolean;
}

const isOfficer = (standing: Membership): boolean => holdsRole(standing, 'keeper') || holdsRole(standing, 'steward');

export const materialRenameDecider = decider<MaterialEvent, Material>()({
  ...material,
  decide: {
    RenameMaterial(
      command: RenameMaterial,
      state: Material,
      context: RenameContext & RenamingContext,
    ): Decision<MaterialEvent> {
      const code = command.material;
      const name = command.name.trim();
      if (!isOfficer(context.membership)) return refuse(rejections.MayNotRename());
      if (state.status === 'absent') return refuse(communityRejections.NotInTheCatalogue({ materials: [code] }));
      const step = decideRenamingStep(name, state, { ...context, isSteward: holdsRole(context.membership, 'steward') });
      if (step instanceof Rejection) return refuse(step);
      if (step === 'drop') return accept({ type: 'MaterialRenameDropped', data: { material: code } });
      if (context.isTaken) return refuse(rejections.NameTaken());
      const type = step === 'rename' ? 'MaterialRenamed' : 'MaterialRenameProposed';
      return accept({ type, data: { material: code, name } });
    },
  },
});

type PlaceRenameContext = RenameContext & { readonly host: Holder | undefined; readonly lots: readonly string[] };

export const placeRenameDecider = decider<PlaceEvent, Place>()({
  ...placeFold,
  decide: {
    RenamePlace(command: RenamePlace, state: Place, context: PlaceRenameContext): Decision<PlaceEvent> {
      const { membership, host, lots } = context;
      if (state.status === 'absent' || !host) return refuse(movementRejections.NoSuchPlace());
      if (!isOfficer(membership) && !actsFor(host, { act: context, membership }, 'transfers'))
        return refuse(rejections.MayNotRename());
      const name = command.name.trim();
      if (name === state.name) return refuse(communityRejections.NameUnchanged());
      if (context.isTaken) return refuse(rejections.NameTaken());
      return accept({ type: 'PlaceRenamed', data: { place: state.place, name, party: state.party, lots } });
    },
  },
});

/**
 * The most lots that one renaming updates, so that the event fits into one append. Any older lots keep the old name.
 */
export const MAX_RELABELLED = 10_000;

interface LedgerLoad {
  readonly intake: LedgerEntryRow;
  readonly quantity: Quantity;
  readonly parts: readonly string[];
}

/**
 * Finds a load's intake entry, corrected amount and split-off parts. Undefined if the lot did not start as an intake.
 */
export function findLoadInLedger({ entry, amendment }: LedgerTables, lot: string): LedgerLoad | undefined {
  const [intake] = entry.list({ where: { lot }, limit: 1 }).rows;
  if (intake?.kind !== 'intake') return undefined;
  const lots = new Set([lot]);
  for (const one of lots)
    for (const { kind, amount, otherLot } of entry.scan({ lot: one }))
      if (kind === 'split' && amount.startsWith('-') && otherLot) lots.add(otherLot);
  const quantity = [...amendment.scan({ lot })]
    .filter((one) => one.entry === intake.since)
    .reduce(
      (sum, { amount }) => add(sum, quantityInUnit(intake.unit, amount)),
      quantityInUnit(intake.unit, intake.amount),
    );
  return { intake, quantity, parts: [...lots].slice(1).slice(-MAX_RELABELLED) };
}

/** The state is the most recently corrected source, or null. */
export const sourceCorrectionDecider = decider<SourceCorrected, string | null>()({
  name: 'source',
  initial: null,
  evolve: (source, { type, data }) => (type === 'SourceCorrected' ? data.provenance : ignoreUnknown(source, type)),
  decide: {
    CorrectSource(
      command: CorrectSource,
      corrected: string | null,
      { membership, load, actor }: Act & { readonly membership: Membership; readonly load: LedgerLoad | undefined },
    ): Decision<SourceCorrected> {
      if (!holdsRole(membership, 'keeper') && !(load?.intake.by === actor && isMember(membership)))
        return refuse(rejections.MayNotCorrectSource());
      if (!load) return refuse(rejections.NotALoad());
      const { intake, quantity, parts } = load;
      const provenance = command.provenance.trim();
      const former = corrected ?? intake.provenance ?? '';
      if (provenance === former) return refuse(communityRejections.NameUnchanged());
      const { lot, owner, custodian } = intake;
      const data = { lot, material: intake.material, owner, custodian, provenance, former, quantity, parts };
      return accept({ type: 'SourceCorrected', data });
    },
  },
});
