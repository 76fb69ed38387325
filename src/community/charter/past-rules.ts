// What bound an outsider at an earlier time. The charter's own fold forgets a protocol or a barrier once it has ended.
import { canonicalJson, defined, instantOf, type Fold, type Instant } from '#kernel';
import type { Barrier } from './barrier.ts';
import type { CharterEvent } from './charter.events.ts';
import { charter, type Charter, type ProtocolInForce } from './charter.ts';
import { rulesOf } from './clause.ts';

/** One version of a rule, and when it was in the charter. */
interface Version<R> {
  readonly rule: R;
  readonly from: Instant;
  readonly to?: Instant;
}

interface CharterHistory {
  readonly present: Charter;
  readonly protocols: readonly Version<ProtocolInForce>[];
  readonly barriers: readonly Version<Barrier>[];
}

/** The charter's fold keeps the very object of a rule that an event leaves alone. */
function updateVersions<R>(versions: readonly Version<R>[], rules: readonly R[], at: Instant): Version<R>[] {
  const open = new Set(versions.flatMap(({ rule, to }) => (to === undefined ? [rule] : [])));
  return [
    ...versions.map((one) => (one.to === undefined && !rules.includes(one.rule) ? { ...one, to: at } : one)),
    ...rules.filter((rule) => !open.has(rule)).map((rule) => ({ rule, from: at })),
  ];
}

export const charterHistory: Fold<CharterEvent, CharterHistory> = {
  name: 'charter-history',
  initial: { present: charter.initial, protocols: [], barriers: [] },
  evolve(state, event) {
    const present = charter.evolve(state.present, event);
    if (present.status === 'absent') return state;
    const at = instantOf(event.time);
    return {
      present,
      protocols: updateVersions(state.protocols, present.protocols, at),
      barriers: updateVersions(state.barriers, present.barriers, at),
    };
  },
};

const quotasOf = ({ rule }: Version<ProtocolInForce>): string =>
  canonicalJson(rule.clauses.flatMap((clause) => (clause.kind === 'untouchable' && clause.quotas) || []));

/** An amendment that leaves the quotas alone does not end them. */
function findEndOfQuotas(all: CharterHistory['protocols'], version: Version<ProtocolInForce>): Instant | undefined {
  const next = all.slice(all.indexOf(version) + 1).find(({ rule }) => rule.protocol === version.rule.protocol);
  const goesOn = next && next.from === version.to && quotasOf(next) === quotasOf(version);
  return goesOn ? findEndOfQuotas(all, next) : version.to;
}

/**
 * The charter with the barriers of an earlier time, and those of its clauses that are judged on their day.
 * A protocol's `until` is when its quotas ended or changed.
 */
export function findRulesAt({ present, protocols, barriers }: CharterHistory, at: Instant): Charter {
  if (present.status === 'absent') return present;
  const wasInCharter = ({ from, to }: Version<unknown>) => from <= at && (to === undefined || at < to);
  // After an outage, a protocol's end is recorded later than it was due.
  const inForce = protocols.filter(wasInCharter).filter(({ rule }) => rule.until === undefined || at < rule.until);
  return {
    ...present,
    protocols: inForce.map((version) => {
      const { until: _planned, clauses, ...rule } = version.rule;
      const until = findEndOfQuotas(protocols, version);
      return { ...rule, clauses: clauses.filter((one) => rulesOf(one).isJudgedOnItsDay), ...defined({ until }) };
    }),
    barriers: barriers.filter(wasInCharter).map(({ rule }) => rule),
    suspensions: [],
  };
}
