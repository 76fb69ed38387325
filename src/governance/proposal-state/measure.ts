// A measure is what a proposal would do. It is structured data, so that the service can enact exactly what was voted
// on.
import {
  applyRulesChange,
  DECISION_CLASSES,
  materialsNamedIn,
  partiesNamedIn,
  resolutionEndedBy,
  stricterDecisionRule,
  type BarrierScope,
  type Clause,
  type DecisionClass,
  type DecisionRule,
  type Office,
  type OrderOnParty,
  type OrderOnPerson,
  type Privacy,
  type ProtocolOrigin,
  type ResolutionTerms,
  type Rules,
  type RulesChange,
  type CharterPart,
  type Transit,
  hasCouncil,
} from '#community';
import { contentHash, defined, type Instant } from '#kernel';

/** A measure that can be proposed alone, or as one option in an election. */
export type SingleMeasure =
  /** Enacts a protocol, or replaces its current text. `until` is its expiry date. */
  | {
      readonly kind: 'adopt-protocol';
      readonly protocol: string;
      readonly clauses: readonly Clause[];
      readonly origin?: ProtocolOrigin;
      readonly until?: Instant;
    }
  | { readonly kind: 'repeal-protocol'; readonly protocol: string }
  | { readonly kind: 'change-rules'; readonly rules: RulesChange }
  /** Carries the text that it `replaces`, so that the freeze fixes the difference that voters see. */
  | { readonly kind: 'change-charter-text'; readonly text: string; readonly replaces: string }
  | { readonly kind: 'rename-community'; readonly name: string }
  /** Grants a member a role, recalls a role, or expels a member. */
  | OrderOnPerson
  /** Registers a party, makes it an ally, or expels it. */
  | Omit<Extract<OrderOnParty, { kind: 'register-party' }>, 'party'>
  | Exclude<OrderOnParty, { kind: 'register-party' }>
  /** Temporarily stops materials from leaving the community. */
  | {
      readonly kind: 'raise-barrier';
      readonly scope: BarrierScope;
      readonly transit: Transit;
      readonly reasons: string;
      readonly until: Instant;
    }
  /** `barrier` is the id of the proposal or guardian's order that raised it. */
  | { readonly kind: 'lift-barrier'; readonly barrier: string }
  /** Puts an incident's hold back in force for 72 hours from the enactment. */
  | { readonly kind: 'repeat-hold'; readonly hold: string }
  /** Calls a rally. */
  | { readonly kind: 'mandate-rally'; readonly purpose: string; readonly place: string; readonly until: Instant }
  /** Extends a guardian's suspension of a clause to `until`. */
  | { readonly kind: 'ratify-suspension'; readonly protocol: string; readonly clause: string; readonly until: Instant }
  /** Ratifies an emergency session's decision or a guardian's order. `decision` is the id of that proposal or order. */
  | { readonly kind: 'ratify-emergency'; readonly decision: string }
  /** A statement, with nothing to enforce. It may replace or end an earlier one. */
  | ({ readonly kind: 'resolution' } & ResolutionTerms);

export const ELECTION_METHODS = ['approval', 'ranked'] as const;
export type ElectionMethod = (typeof ELECTION_METHODS)[number];

/**
 * How a tied election is decided. `lot`: by a random draw. `status-quo`: nothing is elected, and the outcome is `Tied`.
 */
export const ELECTION_TIES = ['lot', 'status-quo'] as const;
export type ElectionTie = (typeof ELECTION_TIES)[number];

export const MAX_OPTIONS = 100;

/** An election between several options. */
export interface ChooseOne {
  readonly kind: 'choose-one';
  readonly method: ElectionMethod;
  readonly tie: ElectionTie;
  readonly options: readonly Option[];
  /** How many candidates are elected to the role. Unset for one. */
  readonly seats?: number;
  /** Set if those who hold the role when the vote is called lose it, unless they are elected. */
  readonly replacesHolders?: boolean;
  /** Set for a second round, which fills the seats that the first left empty. */
  readonly runoff?: {
    /** Id of the first round's proposal. */
    readonly of: string;
    /** Ids of the first round's winners, who are never replaced. */
    readonly elected: readonly string[];
  };
}

export interface Option extends ProposedText<SingleMeasure> {
  /** The option's code on ballots. */
  readonly option: string;
}

export type Measure = SingleMeasure | ChooseOne;

/**
 * Recalling someone from a role is ordinary, like electing them. Otherwise they could stay in office against most
 * members' wishes.
 * An expulsion needs the same majority as a rule change (two thirds: Robert's Rules of Order, section 63).
 */
const DECISION_CLASS_OF_KIND: Readonly<Record<SingleMeasure['kind'], DecisionClass>> = {
  'adopt-protocol': 'ordinary',
  'repeal-protocol': 'ordinary',
  'change-rules': 'charter',
  'change-charter-text': 'charter',
  'rename-community': 'charter',
  'grant-role': 'ordinary',
  'recall-role': 'ordinary',
  'expel-member': 'charter',
  'register-party': 'ordinary',
  'ally-party': 'ordinary',
  'expel-party': 'ordinary',
  'raise-barrier': 'ordinary',
  'lift-barrier': 'ordinary',
  'mandate-rally': 'ordinary',
  'ratify-emergency': 'ordinary',
  'ratify-suspension': 'ordinary',
  'repeat-hold': 'ordinary',
  resolution: 'ordinary',
};

export const MEASURE_KINDS = [...Object.keys(DECISION_CLASS_OF_KIND), 'choose-one'] as readonly Measure['kind'][];

/** What people vote on: the wording and the measure. */
export interface ProposedText<M extends Measure = Measure> {
  /** The title that voters see. */
  readonly title: string;
  readonly prose: string;
  /** What happens if it passes. */
  readonly measure: M;
  /** One of the charter's topics. It determines which delegations apply. */
  readonly topic?: string;
  /** The proposals that must be enacted first, if any. */
  readonly requires?: readonly string[];
  /** The requested ballot privacy. Defaults to the charter's setting for this kind of vote. */
  readonly privacy?: Privacy;
  /** Set if the council decides it, and not the members. */
  readonly decidedBy?: 'council';
  /** The ids of the attached files, if any. Each id fixes a file's content. */
  readonly attachments?: readonly string[];
}

/** Picks just the text's fields out of a larger object. The text's hash covers exactly these. */
export function pickTextFields(text: ProposedText): ProposedText {
  const { title, prose, measure, topic, requires, privacy, decidedBy, attachments } = text;
  return { title, prose, measure, ...defined({ topic, requires, privacy, decidedBy, attachments }) };
}

/** The text with exactly these attachments. An empty list is left out, so that it does not change the text's hash. */
export function withAttachments(text: ProposedText, attachments: readonly string[] = []): ProposedText {
  const { attachments: _, ...rest } = text;
  return attachments.length === 0 ? rest : { ...rest, attachments };
}

export const runoffOf = (measure: Measure): ChooseOne['runoff'] => (isElection(measure) ? measure.runoff : undefined);

export const isElection = (measure: Measure): measure is ChooseOne => measure.kind === 'choose-one';

/** The single measures that could be enacted: the measure itself, or each option of an election. */
export const singleMeasuresOf = (measure: Measure): readonly SingleMeasure[] =>
  isElection(measure) ? measure.options.map((option) => option.measure) : [measure];

/** Whether it would expel or recall somebody, even as one option. */
export const accuses = (measure: Measure): boolean =>
  singleMeasuresOf(measure).some(({ kind }) => kind === 'expel-member' || kind === 'recall-role');

/** A role, and when its term begins and ends. */
export type Term = Pick<Extract<SingleMeasure, { kind: 'grant-role' }>, 'role' | 'from' | 'until'>;

/** The role and term that an election's options grant, each to another person. Undefined for any other measure. */
export function sharedTermOf(measure: Measure): Term | undefined {
  const all = singleMeasuresOf(measure);
  const [first] = all;
  if (!isElection(measure) || first?.kind !== 'grant-role') return undefined;
  const { role, from, until } = first;
  const isShared = all.every(
    (way) => way.kind === 'grant-role' && way.role === role && way.from === from && way.until === until,
  );
  return isShared && personsConcernedBy(measure).length === all.length
    ? { role, ...defined({ from, until }) }
    : undefined;
}

/** The role whose present holders an election replaces, if it does. */
export const replacedRoleOf = (measure: Measure): Office | undefined =>
  isElection(measure) && measure.replacesHolders ? sharedTermOf(measure)?.role : undefined;

/** Whether an election would replace somebody who has these roles. */
export const wouldReplace = (measure: Measure, roles: readonly string[]): boolean =>
  roles.some((role) => role === replacedRoleOf(measure));

/**
 * The text to enact: the proposal's own, or the elected option's.
 * @throws Error if `elected` is not one of the options
 */
export function decidedTextOf(
  { title, prose, measure, decidedBy }: ProposedText,
  elected: string | undefined,
): ProposedText<SingleMeasure> {
  if (!isElection(measure)) return { title, prose, measure, ...defined({ decidedBy }) };
  const option = measure.options.find((one) => one.option === elected);
  if (!option) throw new Error(`${elected} is not among the options`);
  return option;
}

/** The members can take their decisions back from the council more easily than they handed them over. */
const onlyEndsCouncil = (measure: SingleMeasure): boolean =>
  measure.kind === 'change-rules' && Object.keys(measure.rules).join() === 'council' && !hasCouncil(measure.rules);

/**
 * Whether a measure needs the ordinary majority or the stricter one for charter changes. An election takes the
 * strictest class among its options.
 */
export const decisionClassOf = (measure: Measure): DecisionClass =>
  singleMeasuresOf(measure).some((way) => DECISION_CLASS_OF_KIND[way.kind] === 'charter' && !onlyEndsCouncil(way))
    ? 'charter'
    : 'ordinary';

/**
 * Collects every value of one setting, such as the timelock, that applies to a measure. A rule change is subject to
 * both the old and the new rules. A measure in the `charter` decision class is also subject to the `ordinary` class's
 * settings.
 */
export function applicableSettings<T>(
  measure: Measure,
  rules: Rules,
  settingOf: (rules: Rules, of: DecisionClass) => T,
): readonly T[] {
  const decisionClass = decisionClassOf(measure);
  const all = [
    rules,
    ...singleMeasuresOf(measure).flatMap((way) =>
      way.kind === 'change-rules' ? applyRulesChange(rules, way.rules) : [],
    ),
  ];
  return all.flatMap((one) =>
    (decisionClass === 'charter' ? DECISION_CLASSES : [decisionClass]).map((each) => settingOf(one, each)),
  );
}

/** The decision rule for a measure: the strictest of those that apply to it. */
export const decisionRuleFor = (measure: Measure, rules: Rules): DecisionRule =>
  applicableSettings(measure, rules, ({ decision }, of) => decision[of]).reduce(stricterDecisionRule);

/** The part of the charter that a measure changes. */
export function charterPartOf(measure: SingleMeasure): CharterPart | undefined {
  switch (measure.kind) {
    case 'adopt-protocol':
    case 'repeal-protocol':
    case 'ratify-suspension':
      return `protocol ${measure.protocol}`;
    case 'lift-barrier':
      return `barrier ${measure.barrier}`;
    case 'change-charter-text':
      return 'text';
    case 'rename-community':
      return 'name';
    case 'change-rules':
      return 'rules';
    case 'grant-role':
    case 'recall-role':
    case 'expel-member':
    case 'register-party':
    case 'ally-party':
    case 'expel-party':
    case 'raise-barrier':
    case 'mandate-rally':
    case 'ratify-emergency':
    case 'repeat-hold':
    case 'resolution':
      return undefined;
  }
}

/** The people whom a measure is about, without duplicates. */
export const personsConcernedBy = (measure: Measure): readonly string[] => [
  ...new Set(singleMeasuresOf(measure).flatMap((way) => ('person' in way ? way.person : []))),
];

/** The ids of the resolutions that a measure would end or replace, without duplicates. */
export const resolutionsEndedBy = (measure: Measure): readonly string[] => [
  ...new Set(singleMeasuresOf(measure).flatMap((way) => (way.kind === 'resolution' && resolutionEndedBy(way)) || [])),
];

/** Registered parties that a measure is about. */
export const partiesConcernedBy = (measure: Measure): readonly string[] => [
  ...new Set(singleMeasuresOf(measure).flatMap((way) => ('party' in way ? way.party : []))),
];

/**
 * Whether a measure is about this person or a party that they represent. If so, they may not admit, freeze or veto it.
 */
export const measureConcerns = (measure: Measure, person: string, representatives: readonly string[]): boolean =>
  [...personsConcernedBy(measure), ...representatives].includes(person);

/** The PartyIds and material codes named in a measure's clauses or barrier scope. */
export function partiesAndMaterialsIn(measure: Measure): {
  readonly parties: readonly string[];
  readonly materials: readonly string[];
} {
  const parties = new Set<string>();
  const materials = new Set<string>();
  for (const way of singleMeasuresOf(measure)) {
    const clauses = way.kind === 'adopt-protocol' ? way.clauses : [];
    const scope = way.kind === 'raise-barrier' ? way.scope : undefined;
    for (const party of [
      ...clauses.flatMap(partiesNamedIn),
      ...(scope ? [scope.parties, scope.exceptions].flatMap(explicitEntriesOf) : []),
    ])
      parties.add(party);
    for (const material of [...clauses.flatMap(materialsNamedIn), ...(scope ? explicitEntriesOf(scope.materials) : [])])
      materials.add(material);
  }
  return { parties: [...parties], materials: [...materials] };
}

/** The listed entries, or none if the value is a keyword such as `all`. */
const explicitEntriesOf = (some: readonly string[] | string): readonly string[] =>
  typeof some === 'string' ? [] : some;

/**
 * A string that identifies a measure's subject: its kind, the charter parts, roles and resolutions it affects, and
 * (except in an election) the people and parties it is about. Removing a role's holders is another subject than adding
 * some.
 */
export const measureSubjectOf = (measure: Measure): string =>
  [
    measure.kind,
    ...new Set(
      singleMeasuresOf(measure).flatMap(
        (way) => charterPartOf(way) ?? ('role' in way ? way.role : 'decision' in way ? way.decision : []),
      ),
    ),
    ...(isElection(measure) ? [] : [...personsConcernedBy(measure), ...partiesConcernedBy(measure)]),
    ...resolutionsEndedBy(measure),
    ...(replacedRoleOf(measure) ? ['replacing its holders'] : []),
    ...(runoffOf(measure) ? ['in a second round'] : []),
  ].join(', ');

/** Whether the measure, or any of its options, would have expired by `instant`. */
export const expiresBy = (measure: Measure, instant: Instant): boolean =>
  singleMeasuresOf(measure).some((way) => 'until' in way && way.until !== undefined && way.until <= instant);

/** Whether both adopt a protocol with the same clauses. A renewal that was rewritten beyond that is an amendment. */
export const hasSameClauses = (one: Measure, other: Measure): boolean =>
  one.kind === 'adopt-protocol' && other.kind === one.kind && contentHash(one.clauses) === contentHash(other.clauses);

/** How far ahead the first day of a term may lie. */
export const MAX_LEAD_TO_TERM = { days: 92 };

/** When the term that a measure grants begins, if it names a first day. */
export const firstDayOf = (measure: Measure): Instant | undefined =>
  (measure.kind === 'grant-role' ? measure : sharedTermOf(measure))?.from;
