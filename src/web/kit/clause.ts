// Describes clauses and measures in the reader's language, with parties and materials by name.
import {
  freesProducts,
  coversMaterial,
  soleQuotaOf,
  type Clause,
  type Quota,
  type ResolutionTerms,
  type Untouchable,
} from '#community';
import { generateTitle, type SingleMeasure } from '#governance';
import { articleFor, type Duration, type Instant, isUuid } from '#kernel';
import type { Visit } from '../visit.ts';
import { formatExactQuantity } from './amount.tsx';

/** Control characters that mark the start and end of newly added words. */
export const NEW_TEXT_MARKERS = ['\u0002', '\u0003'] as const;
export const markAsNew = (text: string): string => NEW_TEXT_MARKERS[0] + text + NEW_TEXT_MARKERS[1];

/** Makes a code readable: `glass-cullet` → `glass cullet`. Codes that contain digits are left unchanged. */
export const humaniseCode = (code: string): string => (/\d/.test(code) ? code : code.replaceAll('-', ' '));

/** Each language chooses whether a noun keeps its capital. An abbreviation such as `PET` always does. */
export const nameInSentence = (words: Visit['words'], name: string): string =>
  words.materials.stuff({ name, lowerCaseName: name.replace(/^\p{Lu}(?=\p{Ll})/u, (first) => first.toLowerCase()) });

/** A material's name in the form used in the middle of a sentence. */
export const materialInWords = (visit: Visit, code: string): string =>
  nameInSentence(visit.words, visit.materialName(code) ?? humaniseCode(code));

export const protocolInWords = (visit: Visit, code: string): string => visit.protocolTitle(code) ?? humaniseCode(code);

export function formatDuration({ words }: Visit, duration: Duration): string {
  const parts = (['days', 'hours', 'minutes', 'seconds'] as const).flatMap((unit) =>
    duration[unit] ? words.time.lasting({ count: duration[unit], unit }) : [],
  );
  return parts.length === 0 ? words.time.none : parts.reduce((longer, shorter) => words.time.and({ longer, shorter }));
}

/** A percentage where that is exact, and otherwise the fraction: `12.5%`, `1/3`. */
export const formatPercentOrFraction = ({ say }: Visit, { n, d }: { readonly n: number; readonly d: number }): string =>
  (10_000 * n) % d === 0
    ? (n / d).toLocaleString(say.language, { style: 'percent', maximumFractionDigits: 2 })
    : `${n}/${d}`;

export function describeMaterials(
  visit: Visit,
  { materials }: Pick<Clause, 'materials'>,
  before?: Pick<Clause, 'materials'>,
): string {
  if (materials === 'all') return visit.words.clauses.anyMaterial;
  const known = before?.materials;
  const isNew = (code: string): boolean => known !== undefined && known !== 'all' && !known.includes(code);
  const materialName = (code: string): string => materialInWords(visit, code);
  return visit.say.list(
    materials.map((code) => (isNew(code) ? markAsNew(materialName(code)) : materialName(code))),
    'disjunction',
  );
}

const formatPartyNames = (visit: Visit, parties: readonly string[]): string =>
  visit.say.list(parties.map((party) => visit.name(party)));

const describeExemptions = (visit: Visit, parties: readonly string[] = []): string[] =>
  parties.length === 0 ? [] : [visit.words.clauses.exempt({ parties: formatPartyNames(visit, parties) })];

function describeUntouchableClause(visit: Visit, clause: Untouchable, materials: string): string {
  const { clauses } = visit.words;
  const { parties, exceptions, carriers = [], quotas = [], mandates = [] } = clause;
  const describeQuota = ({ party, quantity, window }: Quota): string =>
    clauses.quota({
      party: visit.name(party),
      amount: formatExactQuantity(visit, quantity),
      materials,
      time: formatDuration(visit, window),
    });
  const sole = soleQuotaOf(clause);
  if (sole) return describeQuota(sole);
  return [
    parties === 'all-external'
      ? clauses.untouchable({ materials, except: formatPartyNames(visit, exceptions) })
      : clauses.untouchableFor({ parties: formatPartyNames(visit, parties), materials }),
    ...(parties === 'all-external' ? [] : describeExemptions(visit, exceptions)),
    ...(carriers.length > 0 ? [clauses.carriers({ parties: formatPartyNames(visit, carriers) })] : []),
    ...quotas.map(describeQuota),
    ...mandates.map(({ party, protocol }) =>
      clauses.mandate({ party: visit.name(party), protocol: protocolInWords(visit, protocol) }),
    ),
  ].join(' ');
}

/**
 * Describes a clause in the reader's language.
 * @param before the version of the clause now in force; additions to it are marked as new
 */
export function clauseInWords(visit: Visit, clause: Clause, before?: Clause): string {
  const { clauses } = visit.words;
  return [
    ruleInWords(visit, clause, before),
    ...(freesProducts(clause) ? [clauses.freesProducts] : []),
    ...(clause.kind === 'untouchable' && clause.quotas?.length ? [clauses.quotaTerms] : []),
  ].join(' ');
}

/**
 * Describes a clause as it applies to one lot. The clause may cover the lot only because of the materials that it was
 * made from. The text then names those materials, and leaves out the quotas, which do not apply.
 */
export function describeClauseForLot(
  visit: Visit,
  clause: Clause,
  material: string,
  madeOf: readonly string[],
): string {
  if (coversMaterial(clause, material)) return clauseInWords(visit, { ...clause, materials: [material] });
  const materials = madeOf.filter((input) => coversMaterial(clause, input));
  const rule = ruleInWords(
    visit,
    clause.kind === 'untouchable' ? { ...clause, materials, quotas: [] } : { ...clause, materials },
  );
  return `${rule} ${visit.words.clauses.inherited({ inputs: visit.say.list(materials.map((code) => materialInWords(visit, code))) })}`;
}

function ruleInWords(visit: Visit, clause: Clause, before?: Clause): string {
  const {
    words: { clauses },
    say,
  } = visit;
  const materials = describeMaterials(visit, clause, before);
  const formatRoles = (roles: readonly (keyof typeof clauses.roles)[]): string =>
    say.list(
      roles.map((role) => clauses.roles[role]),
      'disjunction',
    );
  switch (clause.kind) {
    case 'untouchable':
      return describeUntouchableClause(visit, clause, materials);
    case 'certified-keeper':
      return [
        clauses.keepers({ roles: formatRoles(clause.roles), article: articleFor(clause.roles), materials }),
        ...describeExemptions(visit, clause.exceptions),
      ].join(' ');
    case 'two-person':
      return clauses.twoPerson({ materials, role: clauses.roles[clause.second] });
    case 'dwell':
      return [
        clauses.dwell({ materials, time: formatDuration(visit, clause.longest) }),
        ...describeExemptions(visit, clause.exceptions),
      ].join(' ');
    case 'allocation': {
      const shares = clause.shares.map(({ to, share }) =>
        clauses.share({
          recipient: isUuid(to) ? visit.name(to) : humaniseCode(to),
          share: formatPercentOrFraction(visit, share),
        }),
      );
      return clauses.allocation({
        materials,
        time: formatDuration(visit, { days: clause.days }),
        shares: say.list(shares),
      });
    }
    case 'ration':
      return clauses.ration({
        amount: formatExactQuantity(visit, clause.quantity),
        materials,
        time: formatDuration(visit, clause.window),
      });
    case 'barrier-response': {
      const { closes, hands } = clause;
      return [
        ...(closes
          ? [
              clauses.closes({
                attempts: say.number(closes.attempts),
                within: formatDuration(visit, closes.within),
                materials,
                lasting: formatDuration(visit, closes.lasting),
              }),
            ]
          : []),
        ...(hands ? [clauses.hands({ materials, roles: formatRoles(hands), article: articleFor(hands) })] : []),
      ].join(' ');
    }
    case 'reporting':
      return [
        clauses.reporting({ materials, time: formatDuration(visit, clause.every), report: clause.report }),
        ...(clause.closes ? [clauses.overdue] : []),
        ...describeExemptions(visit, clause.exceptions),
      ].join(' ');
  }
}

export const describeTerm = ({ words, say }: Visit, { from, until }: { from?: Instant; until?: Instant }): string[] => [
  ...(from === undefined ? [] : [words.clauses.measure.firstDay({ day: say.day(from) })]),
  ...(until === undefined ? [] : [words.clauses.measure.term({ day: say.end.day(until) })]),
];

const resolutionInWords = (
  { words: { clauses } }: Visit,
  { replaces, ends, once }: ResolutionTerms,
  titleOf: (id: string) => string | undefined,
): string[] => [
  ...(replaces ? [clauses.measure.replacesResolution({ title: titleOf(replaces) })] : []),
  ...(ends ? [clauses.measure.endsResolution({ title: titleOf(ends) })] : []),
  ...(once ? [clauses.measure.once] : []),
];

/**
 * Describes what a measure would do, one sentence per effect. Empty for a plain resolution or a change of rules.
 * @param titleOf finds the title of a protocol, a barrier, a resolution or a decision
 */
export function measureInWords(
  visit: Visit,
  measure: SingleMeasure,
  titleOf: (id: string) => string | undefined = () => undefined,
): readonly string[] {
  const { say } = visit;
  const words = visit.words.clauses.measure;
  switch (measure.kind) {
    case 'adopt-protocol':
      return [
        ...measure.clauses.map((clause) => clauseInWords(visit, clause)),
        ...(measure.until === undefined ? [] : [words.ends({ day: say.end.day(measure.until) })]),
      ];
    case 'repeal-protocol':
      return [words.repeal({ title: titleOf(measure.protocol) ?? protocolInWords(visit, measure.protocol) })];
    case 'grant-role':
    case 'recall-role': {
      const term = measure.kind === 'grant-role' ? describeTerm(visit, measure) : [];
      return [`${generateTitle(measure, say.language, visit.nameOf(measure.person))}.`, ...term];
    }
    case 'expel-member':
      return [words.expelMember({ person: visit.capitalisedName(measure.person) })];
    case 'register-party':
      return [words.register[measure.partyKind]({ party: measure.name })];
    case 'ally-party':
      return [words.ally({ party: visit.name(measure.party) })];
    case 'expel-party':
      return [words.expelParty({ party: visit.name(measure.party) })];
    case 'raise-barrier': {
      const { scope, until, transit } = measure;
      const parties = scope.parties === 'all-external' ? undefined : formatPartyNames(visit, scope.parties);
      return [
        words.barrier({ until: say.end.dayAndTime(until), materials: describeMaterials(visit, scope), parties }),
        ...describeExemptions(visit, scope.exceptions),
        words.transit[transit],
      ];
    }
    case 'lift-barrier':
      return [words.lift({ title: titleOf(measure.barrier) })];
    case 'mandate-rally':
      return [
        words.rally({ place: measure.place, until: say.end.dayAndTime(measure.until), purpose: measure.purpose }),
      ];
    case 'ratify-suspension':
      return [
        words.ratifySuspension({
          protocol: titleOf(measure.protocol) ?? protocolInWords(visit, measure.protocol),
          until: say.end.day(measure.until),
        }),
      ];
    case 'change-charter-text':
      return [
        visit.words.charter.text.willRead({ text: measure.text }),
        visit.words.charter.text.replaces({ text: measure.replaces }),
      ];
    case 'rename-community':
      return [visit.words.charter.name.willBe({ name: measure.name })];
    case 'repeat-hold':
      return [visit.words.holds.repeats];
    case 'ratify-emergency':
      return [words.ratifyEmergency({ title: titleOf(measure.decision) })];
    case 'resolution':
      return resolutionInWords(visit, measure, titleOf);
    case 'change-rules':
      return [];
  }
}
