// A measure: what a proposal would do. Typed, so that enactment does what it says.
import {
  changed,
  DECISION_CLASSES,
  lastMoved,
  lastMoverOf,
  materialsIn,
  partiesIn,
  stricterOf,
  type BarrierScope,
  type Charter,
  type Clause,
  type DecisionClass,
  type DecisionRule,
  type OrderOnParty,
  type OrderOnPerson,
  type Privacy,
  type ProtocolOrigin,
  type Rules,
  type RulesChange,
  type Touched,
  type Transit,
} from '#community';
import type { Instant } from '#kernel';

/** What can be done by itself, and as one of several options. */
export type SingleMeasure =
  /** Puts a protocol in force, or its new text in the place of the one in force; `until`: when it ends by itself. */
  | {
      readonly kind: 'adopt-protocol';
      readonly protocol: string;
      readonly clauses: readonly Clause[];
      readonly origin?: ProtocolOrigin;
      readonly until?: Instant;
    }
  | { readonly kind: 'repeal-protocol'; readonly protocol: string }
  | { readonly kind: 'change-rules'; readonly rules: RulesChange }
  /** Gives a role to a member, until it is recalled or laid down or its term ends; or takes it back; or ends the membership. */
  | OrderOnPerson
  /** Enters a party into the books, as an ally, or with no place there any more. */
  | Omit<Extract<OrderOnParty, { kind: 'register-party' }>, 'party'>
  | Exclude<OrderOnParty, { kind: 'register-party' }>
  /** Keeps goods in the community's hands for a time. */
  | {
      readonly kind: 'raise-barrier';
      readonly scope: BarrierScope;
      readonly transit: Transit;
      readonly reasons: string;
      readonly until: Instant;
    }
  /** `barrier`: id of the proposal that raised it, or of the order. */
  | { readonly kind: 'lift-barrier'; readonly barrier: string }
  /** Puts an incident's hold back in force for 72 hours from the enactment. */
  | { readonly kind: 'repeat-hold'; readonly hold: string }
  /** Calls people together. */
  | { readonly kind: 'mandate-rally'; readonly purpose: string; readonly place: string; readonly until: Instant }
  /** Lets a guardian’s suspension of a clause stand until then. */
  | { readonly kind: 'ratify-suspension'; readonly protocol: string; readonly clause: string; readonly until: Instant }
  /** Lets stand what an emergency session has decided, or a guardian ordered; `decision`: id of the proposal that it passed, or of the order. */
  | { readonly kind: 'ratify-emergency'; readonly decision: string }
  /** Words only. */
  | { readonly kind: 'resolution' };

export const ELECTION_METHODS = ['approval', 'ranked'] as const;
export type ElectionMethod = (typeof ELECTION_METHODS)[number];

/** What becomes of options that are equally good: one is drawn by lot, or nothing changes and it is told as `Tied`. */
export const ELECTION_TIES = ['lot', 'status-quo'] as const;
export type ElectionTie = (typeof ELECTION_TIES)[number];

/** One way out of several. */
export interface ChooseOne {
  readonly kind: 'choose-one';
  readonly method: ElectionMethod;
  readonly tie: ElectionTie;
  readonly options: readonly Option[];
}

export interface Option extends ProposedText<SingleMeasure> {
  /** Code of the option on ballots. */
  readonly option: string;
}

export type Measure = SingleMeasure | ChooseOne;

export const MEASURE_KINDS = Object.keys({
  'adopt-protocol': true,
  'repeal-protocol': true,
  'change-rules': true,
  'grant-role': true,
  'recall-role': true,
  'expel-member': true,
  'register-party': true,
  'ally-party': true,
  'expel-party': true,
  'raise-barrier': true,
  'lift-barrier': true,
  'mandate-rally': true,
  'ratify-emergency': true,
  'ratify-suspension': true,
  'repeat-hold': true,
  resolution: true,
  'choose-one': true,
} satisfies Record<Measure['kind'], true>) as readonly Measure['kind'][];

/** What people vote on: the words, and what they do. */
export interface ProposedText<M extends Measure = Measure> {
  readonly title: string;
  readonly prose: string;
  readonly measure: M;
  /** Code of the charter, which delegations go by. */
  readonly topic?: string;
  /** Proposals that have to be enacted before it; absent: none. */
  readonly requires?: readonly string[];
  /** What its vote is to be; absent: as private as such votes usually are. */
  readonly privacy?: Privacy;
}

/** The text alone, of what says more: what its hash is over. */
export const textIn = ({ title, prose, measure, topic, requires, privacy }: ProposedText): ProposedText => ({
  title,
  prose,
  measure,
  ...(topic === undefined ? {} : { topic }),
  ...(requires === undefined ? {} : { requires }),
  ...(privacy === undefined ? {} : { privacy }),
});

export const isElection = (measure: Measure): measure is ChooseOne => measure.kind === 'choose-one';

/** What a measure can come to: itself, or any one of its options. */
export const waysOf = (measure: Measure): readonly SingleMeasure[] =>
  isElection(measure) ? measure.options.map((option) => option.measure) : [measure];

/** What was decided: the text, or of several options the elected one. @throws Error an option that is not there */
export function decidedIn(
  { title, prose, measure }: ProposedText,
  elected: string | undefined,
): ProposedText<SingleMeasure> {
  if (!isElection(measure)) return { title, prose, measure };
  const option = measure.options.find((one) => one.option === elected);
  if (!option) throw new Error(`${elected} is not among the options`);
  return option;
}

/**
 * The kind fixes the class; of several options the strictest class is the class of all. Who was elected by a majority can be recalled by
 * one: a recall that asked for more would keep in office whom most no longer want there. A membership is taken by as many as change the rules
 * (two thirds: Robert's Rules of Order, section 63).
 */
export const decisionClassOf = (measure: Measure): DecisionClass =>
  waysOf(measure).some(({ kind }) => kind === 'change-rules' || kind === 'expel-member') ? 'charter' : 'ordinary';

/**
 * Whatever the rules say by class of what a measure is held to: where it changes them, by the old and by the new ones. Class charter is held to both classes, as
 * the strictest asks at least what the other does.
 */
export function saidFor<T>(measure: Measure, rules: Rules, said: (rules: Rules, of: DecisionClass) => T): readonly T[] {
  const of = decisionClassOf(measure);
  const all = [
    rules,
    ...waysOf(measure).flatMap((way) => (way.kind === 'change-rules' ? changed(rules, way.rules) : [])),
  ];
  return all.flatMap((one) => (of === 'charter' ? DECISION_CLASSES : [of]).map((each) => said(one, each)));
}

/** The rule that a measure is decided under: the strictest of those that it is held to. */
export const ruleFor = (measure: Measure, rules: Rules): DecisionRule =>
  saidFor(measure, rules, ({ decision }, of) => decision[of]).reduce(stricterOf);

/** The part of the charter that a measure changes. */
export function touchedBy(measure: SingleMeasure): Touched | undefined {
  if ('protocol' in measure) return `protocol ${measure.protocol}`;
  if ('barrier' in measure) return `barrier ${measure.barrier}`;
  return measure.kind === 'change-rules' ? 'rules' : undefined;
}

/** Persons whom a measure is about, each once. */
export const personsConcernedBy = (measure: Measure): readonly string[] => [
  ...new Set(waysOf(measure).flatMap((way) => ('person' in way ? way.person : []))),
];

/** Registered parties that a measure is about. */
export const partiesConcernedBy = (measure: Measure): readonly string[] => [
  ...new Set(waysOf(measure).flatMap((way) => ('party' in way ? way.party : []))),
];

/** Whether a measure is somebody's own case, who neither admits nor freezes nor vetoes it then. `representatives`: who acts for the parties that it is about. */
export const concerns = (measure: Measure, person: string, representatives: readonly string[]): boolean =>
  [...personsConcernedBy(measure), ...representatives].includes(person);

/** What the enforced parts of a measure name: PartyIds, and codes of materials. */
export function namedBy(measure: Measure): {
  readonly parties: readonly string[];
  readonly materials: readonly string[];
} {
  const [parties, materials] = [new Set<string>(), new Set<string>()];
  for (const way of waysOf(measure)) {
    const clauses = way.kind === 'adopt-protocol' ? way.clauses : [];
    const scope = way.kind === 'raise-barrier' ? way.scope : undefined;
    for (const party of [
      ...clauses.flatMap(partiesIn),
      ...(scope ? [scope.parties, scope.exceptions].flatMap(listedIn) : []),
    ])
      parties.add(party);
    for (const material of [...clauses.flatMap(materialsIn), ...(scope ? listedIn(scope.materials) : [])])
      materials.add(material);
  }
  return { parties: [...parties], materials: [...materials] };
}

/** What is not said to be all. */
const listedIn = (some: readonly string[] | string): readonly string[] => (typeof some === 'string' ? [] : some);

/** What a measure is about, in words: its kind, the parts of the charter that it can change, the roles, and whom, where these are not the options. */
export const matterOf = (measure: Measure): string =>
  [
    measure.kind,
    ...new Set(
      waysOf(measure).flatMap(
        (way) => touchedBy(way) ?? ('role' in way ? way.role : 'decision' in way ? way.decision : []),
      ),
    ),
    ...(isElection(measure) ? [] : [...personsConcernedBy(measure), ...partiesConcernedBy(measure)]),
  ].join(', ');

/** What a measure can change, where that has moved since a charter revision, and the revision it moved to; of several parts the one that moved last. */
export function movedSince(
  charter: Charter,
  measure: Measure,
  revision: number,
): { readonly touched: Touched; readonly movedTo: number } | undefined {
  const moved = waysOf(measure).flatMap((way) => {
    const touched = touchedBy(way);
    // What a protocol said that has ended by itself is overwritten by nobody.
    const ended = way.kind === 'adopt-protocol' && touched !== undefined && lastMoverOf(charter, touched) === undefined;
    const movedTo = touched === undefined || ended ? 0 : lastMoved(charter, touched);
    return touched !== undefined && movedTo > revision ? { touched, movedTo } : [];
  });
  return moved.toSorted((a, b) => b.movedTo - a.movedTo)[0];
}
