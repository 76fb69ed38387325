// What the council may decide. The members come first: it never undoes or weakens what they decided.
import {
  findProtocolConflicts,
  findProtocolInForce,
  isForCouncil,
  protocolBindingsAt,
  type Binding,
  type Body,
  type CharterInForce,
  type CouncilMatter,
  type Decided,
  type Rules,
  MIN_COUNCILLORS,
  findResolution,
  resolutionEndedBy,
  followCouncilChanges,
  type Mandate,
  type Membership,
  councilMajorityOf,
} from '#community';
import { after, defineRejections, type Instant, type Rejection, contentHash } from '#kernel';
import type { Certificate } from './certificate.ts';
import { singleMeasuresOf, type Measure, type SingleMeasure } from './measure.ts';
import type { Proposed } from './charter-changes.ts';

export const councilRejections = defineRejections({
  NotForCouncil: [
    422,
    'the charter does not let the council decide this',
    'It decides only the resolutions, protocols or barriers that the members have handed to it. Put this to the members.',
  ],
  MembersComeFirst: [
    422,
    'the council can change or end only what it decided itself',
    'It did not have the last word on this. Put it to the members.',
  ],
  BlocksMembersDecision: [
    422,
    'this would block what a protocol of the members expressly allows',
    'Make the same exception here, or put it to the members.',
  ],
  CouncilBarrierTooLong: [
    422,
    'a council’s barrier can last at most 90 days',
    'Choose an earlier last day, or put it to the members.',
  ],
  CouncilTooSmall: [
    409,
    'the council needs at least three stewards whose terms have not run out',
    'Stewards who only stay on cannot vote. Call an election, or put this to the members.',
  ],
  ForTheOtherBody: [
    422,
    'the council and the members each vote only on their own proposals',
    'The proposal’s page says who decides it. Use one of their meetings, or an ordinary vote.',
  ],
  NoCouncil: [
    409,
    'the charter gives the council nothing to decide',
    'Call a meeting of all members, or propose letting the council decide.',
  ],
  NoProxyInCouncil: [
    409,
    'councillors vote in person, so a council’s meeting takes no proxies',
    'Say that you cannot come instead.',
  ],
  MandateOfCouncil: [
    422,
    'an exemption that the members grant cannot depend on a protocol of the council',
    'Name one of the members’ protocols, or make the party a plain exception.',
  ],
  StaysWithMembers: [
    422,
    'a proposal that was admitted for the members cannot be moved to the council',
    'Leave it with the members, or start a new proposal.',
  ],
});

/** The rejections of `whyCouncilCannotDecide`. The members could decide the same text. */
export const BEYOND_THE_COUNCIL = [
  'NotForCouncil',
  'MembersComeFirst',
  'BlocksMembersDecision',
  'CouncilBarrierTooLong',
] as const;

const MAX_BARRIER = { days: 90 };

/** Who decided what. Deciders ask the charter, and pages ask a view. */
export interface CouncilRecord {
  readonly rules: Rules;
  /** Who voted on a protocol last. Undefined for a code that was never used. */
  readonly lastDecidedBy: (protocol: string) => Body | undefined;
  /** Whether the council enacted the text that is in force. */
  readonly isCouncilProtocol: (protocol: string) => boolean;
  /** Whether the council raised this barrier, or adopted this resolution. */
  readonly isCouncilDecision: (id: string) => boolean;
  readonly protocolsAt: (now: Instant) => readonly Binding[];
}

export const councilRecordOf = (charter: CharterInForce): CouncilRecord => ({
  rules: charter.rules,
  lastDecidedBy: (protocol) => charter.lastDecidedBy[`protocol ${protocol}`],
  isCouncilProtocol: (protocol) => isForCouncil(findProtocolInForce(charter, protocol) ?? {}),
  isCouncilDecision: (id) =>
    followCouncilChanges(charter.resolutions, id) !== id ||
    isForCouncil(
      charter.barriers.find(({ barrier }) => barrier === id) ?? findResolution(charter.resolutions, id) ?? {},
    ),
  protocolsAt: (now) => protocolBindingsAt(charter, now),
});

const MATTER_OF_KIND: Readonly<Partial<Record<string, CouncilMatter>>> = {
  resolution: 'resolutions',
  'adopt-protocol': 'protocols',
  'repeal-protocol': 'protocols',
  'raise-barrier': 'barriers',
  'lift-barrier': 'barriers',
} satisfies Partial<Record<Measure['kind'], CouncilMatter>>;

export const isHandedToCouncil = (kind: string, { council }: Rules): boolean =>
  council?.decides.some((matter) => matter === MATTER_OF_KIND[kind]) ?? false;

/** What a measure would change or end: a protocol by its code, or a barrier or resolution by its id. */
interface Target {
  readonly protocol?: string | undefined;
  readonly decision?: string | undefined;
}

function targetOf(measure: Measure): Target {
  if (measure.kind === 'lift-barrier') return { decision: measure.barrier };
  if (measure.kind === 'resolution') return { decision: resolutionEndedBy(measure) };
  return 'protocol' in measure ? { protocol: measure.protocol } : {};
}

/** Whether somebody other than the council had the last word. A guardian's order counts too. */
export function isMembersDecision({ protocol, decision }: Target, record: CouncilRecord): boolean {
  if (protocol !== undefined) return record.lastDecidedBy(protocol) === 'members';
  return decision !== undefined && !record.isCouncilDecision(decision);
}

export interface CouncilSetting {
  readonly now: Instant;
  readonly isExternal: (party: string) => boolean;
}

function checkNothingBlocked(
  { protocol, clauses }: Extract<Measure, { kind: 'adopt-protocol' }>,
  { protocolsAt }: CouncilRecord,
  { now, isExternal }: CouncilSetting,
): Rejection | undefined {
  const ofMembers = protocolsAt(now).filter((one) => !isForCouncil(one));
  // A tiny quota, or a mandate that never starts, would block a party as well as a ban does.
  const bans = clauses.map((one) => (one.kind === 'untouchable' ? { ...one, quotas: [], mandates: [] } : one));
  // It does no harm if the members' protocol bars somebody whom the council's would allow, since any refusal wins.
  const blocked = findProtocolConflicts(
    { protocol, title: '', clauses: bans, council: true },
    ofMembers,
    isExternal,
    now,
  ).find(({ how }) => how !== 'denied-here');
  return blocked && councilRejections.BlocksMembersDecision({ protocol: blocked.protocol, clause: blocked.against });
}

/** Undefined if it can, or if the text is for the members. Asked at the draft, the freeze and the enactment. */
export function whyCouncilCannotDecide(
  text: Proposed,
  record: CouncilRecord,
  setting: CouncilSetting,
): Rejection | undefined {
  if (!isForCouncil(text)) return undefined;
  const { measure } = text;
  if (!isHandedToCouncil(measure.kind, record.rules))
    return councilRejections.NotForCouncil({ decides: record.rules.council?.decides ?? [] });
  const target = targetOf(measure);
  // A new text would end a guardian's suspension, which is for the members to ratify.
  const isSuspended = record
    .protocolsAt(setting.now)
    .some((one) => one.protocol === target.protocol && one.suspended?.length);
  if (isSuspended || isMembersDecision(target, record)) return councilRejections.MembersComeFirst();
  if (measure.kind === 'adopt-protocol') return checkNothingBlocked(measure, record, setting);
  const latest = after(setting.now, MAX_BARRIER);
  const isTooLong = measure.kind === 'raise-barrier' && measure.until > latest;
  return isTooLong ? councilRejections.CouncilBarrierTooLong({ latest }) : undefined;
}

/** A suspension does not end the office, or two stewards could take a third one's vote away while it runs. */
export function isInOffice({ roles, terms }: Pick<Membership, 'roles' | 'terms'>, now: Instant): boolean {
  const until = terms?.steward;
  return roles.includes('steward') && (until === undefined || now < until);
}

/** Only then does a failed vote return to discussion. Otherwise losers could void a defeat by resigning. */
export const couldLeaversHaveCarried = (certificate: Certificate, leavers: number): boolean =>
  'yes' in certificate &&
  certificate.outcome !== 'passed' &&
  leavers > 0 &&
  certificate.yes + leavers >= councilMajorityOf(certificate.roll).floor.n;

/** The mandates that exempt nobody, because the members' clauses never see a council's protocol. */
export const listVoidMandates = (
  text: Decided & Pick<Binding, 'clauses'>,
  { isCouncilProtocol }: CouncilRecord,
): Mandate[] =>
  isForCouncil(text)
    ? []
    : text.clauses
        .flatMap((clause) => (clause.kind === 'untouchable' ? (clause.mandates ?? []) : []))
        .filter(({ protocol }) => isCouncilProtocol(protocol));

/** A text in force may have one already. That must not stand in the way of renewing or amending it. */
export function checkMandates(text: Proposed, record: CouncilRecord, now: Instant): Rejection | undefined {
  for (const way of singleMeasuresOf(text.measure)) {
    if (way.kind !== 'adopt-protocol') continue;
    const inForce = record.protocolsAt(now).find(({ protocol }) => protocol === way.protocol);
    const known = inForce ? listVoidMandates(inForce, record).map((one) => contentHash(one)) : [];
    const added = listVoidMandates({ ...text, ...way }, record).find((one) => !known.includes(contentHash(one)));
    if (added) return councilRejections.MandateOfCouncil({ protocol: added.protocol });
  }
  return undefined;
}

export const checkCouncilSize = (text: Decided, councillors: readonly string[]): Rejection | undefined =>
  isForCouncil(text) && councillors.length < MIN_COUNCILLORS
    ? councilRejections.CouncilTooSmall({ councillors: councillors.length })
    : undefined;

/** Refuses to take a text away from the members once it has been admitted. */
export const checkStaysWithMembers = (before: Decided, text: Decided): Rejection | undefined =>
  isForCouncil(text) && !isForCouncil(before) ? councilRejections.StaysWithMembers() : undefined;

function undoesCouncil(measure: SingleMeasure, record: CouncilRecord): boolean {
  if (measure.kind === 'change-rules') {
    const kept = measure.rules.council?.decides;
    return kept !== undefined && (record.rules.council?.decides ?? []).some((matter) => !kept.includes(matter));
  }
  const { protocol, decision } = targetOf(measure);
  if (protocol !== undefined) return record.isCouncilProtocol(protocol);
  return decision !== undefined && record.isCouncilDecision(decision);
}

/**
 * Whether the members are asked to change or end a council's decision, or to take powers from it. In a
 * vote between options, each must do so, or an expulsion could ride on the shortcut.
 */
export const curbsCouncil = (text: Proposed, record: CouncilRecord): boolean =>
  !isForCouncil(text) && singleMeasuresOf(text.measure).every((way) => undoesCouncil(way, record));
