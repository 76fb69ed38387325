// Groups the entries that belong together, so that the record can show them as one line.
import type { Recorded } from '#kernel';

export interface EntryGroup {
  /** The entries that say what was done, oldest first. There are two if, say, a judge's opinion settles a dispute. */
  readonly main: readonly [Recorded, ...Recorded[]];
  /** Its bookkeeping and automatic steps, oldest first. */
  readonly steps: Recorded[];
}

/**
 * Entries that are often just a step of a larger command, the least telling first. A command is told by the last of
 * these that it wrote, or by all its entries that are not listed.
 */
const LESSER = [
  'MediaPlaced',
  'LoadBrought',
  'MemberPaid',
  'LotPacked',
  'LotMoved',
  'LotSplit',
  'LotMerged',
  'QuantityBooked',
  'CountReopened',
  'LotCounted',
  'LotRegistered',
  'RequestAnswered',
  'PriceSet',
  'CustodyOffered',
  'OfferAccepted',
  'TransferCancelled',
  'ContainerMoved',
  'PlaceRegistered',
  'IncidentReportAdded',
  'IncidentSplit',
  'AlarmJoined',
  'IncidentOpened',
  'ProposalRevised',
  'ProposalContestable',
  'ProposalDisputable',
];

/** Entries that another command writes just before or after the main ones. */
interface Sequence {
  readonly steps: readonly string[];
  /** Left out if the steps can belong to any kind of group. */
  readonly of?: readonly string[];
  /** Reads from a step the id that its group must mention. */
  readonly link: (data: StepData) => string | undefined;
}

type StepData = Partial<Record<'person' | 'proposal' | 'protocol' | 'subject' | 'hash' | 'medium', string>> & {
  readonly owed?: { readonly subject: string };
};

const SEQUENCES: readonly Sequence[] = [
  {
    steps: ['InvitationAccepted', 'PersonLinked'],
    of: ['MembershipApplied', 'CharterAccepted', 'CommunityFounded', 'RepresentativeAppointed'],
    link: ({ person }) => person,
  },
  { steps: ['OfficeEntered'], of: ['MemberAdmitted', 'RoleGranted'], link: ({ person }) => person },
  {
    steps: ['OfficeVacated'],
    of: ['RoleRecalled', 'RoleEnded', 'RoleLaidDown', 'MemberLeft', 'MemberExpelled'],
    link: ({ person }) => person,
  },
  { steps: ['RollSealed', 'VotingOpened'], of: ['ProposalFrozen'], link: ({ proposal }) => proposal },
  {
    steps: ['PollsClosed', 'BallotsUnsealed', 'VotingClosed', 'CanvassClosed', 'ProposalTimelocked'],
    of: ['ProposalCertified'],
    link: ({ proposal }) => proposal,
  },
  {
    steps: ['ProposalReleased', 'MeasureOrdered', 'ProposalEnacted'],
    of: [
      'ProtocolEnacted',
      'ProtocolRepealed',
      'RulesChanged',
      'CharterTextChanged',
      'CommunityRenamed',
      'ResolutionAdopted',
      'SuspensionRatified',
      'BarrierRaised',
      'BarrierLifted',
      'RallyMandated',
      'EmergencyRatified',
      'HoldRepeated',
      'RoleGranted',
      'RoleRecalled',
      'MemberExpelled',
      'PartyRegistered',
      'PartyAllied',
      'PartyExpelled',
    ],
    link: ({ proposal }) => proposal,
  },
  {
    steps: ['EnactmentRefused', 'MeasureRefused'],
    of: ['ProposalNeedsRebase', 'ProposalSuperseded', 'EnactmentFailed'],
    link: ({ proposal }) => proposal,
  },
  { steps: ['Grandfathered'], of: ['ProtocolEnacted'], link: ({ protocol }) => protocol },
  { steps: ['EvidenceFiled', 'EvidenceFiledAgain'], link: ({ hash }) => hash },
  { steps: ['MediumAdded', 'MediumDescribed'], link: ({ medium }) => medium },
  { steps: ['AlertRoundTaken', 'AlertSent'], link: ({ owed, subject }) => owed?.subject ?? subject },
];

/** A step that is further than this from its group, such as a vote that opens days after it was called, is news. */
const MAX_GAP_MS = 60 * 60_000;

const weightOf = ({ type }: Recorded): number => (LESSER.includes(type) ? LESSER.indexOf(type) : LESSER.length);

function groupOfCommand(entries: readonly Recorded[]): EntryGroup {
  const most = Math.max(...entries.map(weightOf));
  const telling = entries.filter((entry) => weightOf(entry) === most);
  const main = telling.filter((entry) => entry === telling.find(({ type }) => type === entry.type));
  return { main: main as [Recorded, ...Recorded[]], steps: entries.filter((entry) => !main.includes(entry)) };
}

/** The group that `group` is only a step of: the closest before it, or else the closest after it. */
function findLargerGroup(group: EntryGroup, groups: readonly EntryGroup[]): EntryGroup | undefined {
  const [step] = group.main;
  const sequence = SEQUENCES.find(({ steps }) => steps.includes(step.type));
  const id = sequence?.link(step.data as StepData);
  if (!sequence || id === undefined) return undefined;
  const fits = ({ type, time, data }: Recorded): boolean =>
    (sequence.of?.includes(type) ?? true) &&
    Math.abs(time - step.time) <= MAX_GAP_MS &&
    JSON.stringify(data).includes(JSON.stringify(id));
  const candidates = groups.filter((other) => other !== group && [...other.main, ...other.steps].some(fits));
  return candidates.findLast(({ main }) => main[0].position < step.position) ?? candidates[0];
}

const byPosition = (a: Recorded, b: Recorded): number => a.position - b.position;

/** Every entry ends up in exactly one group. The groups come oldest first. */
export function groupEntries(entries: readonly Recorded[]): EntryGroup[] {
  const commands = Map.groupBy(entries.toSorted(byPosition), ({ commandId }) => commandId);
  const all = [...commands.values()].map(groupOfCommand);
  let groups = all;
  for (const group of all) {
    const larger = findLargerGroup(group, groups);
    if (!larger) continue;
    larger.steps.push(...group.main, ...group.steps);
    larger.steps.sort(byPosition);
    groups = groups.filter((other) => other !== group);
  }
  return groups;
}
