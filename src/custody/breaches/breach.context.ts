// Loads what it takes to make or answer a report.
import { eligibleConfirmers, loadRoleHolders, type Office } from '#community';
import { compare, derivedId, type Act, type Fold } from '#kernel';
import type { Load, WholeLog } from '#runtime';
import { attemptStream, type AttemptEvent } from '../enforcement/attempt.events.ts';
import { lotStream, saleStream } from '../lot-state/lot.events.ts';
import { lotFold } from '../lot-state/lot.ts';
import { saleFold } from '../trade/sale.events.ts';
import { loadLinesToSell } from '../trade/selling.context.ts';
import type { ConfirmBreachReport, ReportBreach } from './breach.commands.ts';
import {
  breachReportFold,
  breachStream,
  type BreachEvent,
  type BreachReport,
  type ReportedLine,
} from './breach.events.ts';

interface BlockedOffer {
  readonly to?: string;
  readonly material?: string;
  /** The last report that named it. */
  readonly breach?: string;
}

const blockedOfferFold: Fold<AttemptEvent | BreachEvent, BlockedOffer> = {
  name: 'blocked-offer',
  initial: {},
  evolve(state, { type, data }) {
    if (type === 'OfferDenied') return { to: data.intendedReceiver, material: data.material };
    if (type === 'BreachReported') return { ...state, breach: data.breach };
    return state;
  },
};

/** The state of the report that names a blocked offer, if it waits or stands. */
export function loadStandingReport(attempt: string, load: WholeLog['fold']): 'waiting' | 'confirmed' | undefined {
  const { breach } = load(blockedOfferFold, attemptStream(attempt));
  if (breach === undefined) return undefined;
  const report = load(breachReportFold, breachStream(breach));
  if (report.status === 'waiting') return 'waiting';
  return report.status === 'confirmed' && !load(saleFold, saleStream(report.sale)).isCancelled
    ? 'confirmed'
    : undefined;
}

export const loadReportingContext = (command: ReportBreach, load: Load, act: Act) => ({
  lines: loadLinesToSell(command, load, act, true),
  blocked: (command.attempts ?? []).map((attempt) => ({
    ...load(blockedOfferFold, attemptStream(attempt)),
    isReported: loadStandingReport(attempt, load) !== undefined,
  })),
});

/** Another steward; failing that another keeper; failing that the author. */
export const listReportConfirmers = (author: string, holdersOf: (role: Office) => readonly string[]) =>
  eligibleConfirmers(author, holdersOf, ['steward', 'keeper']);

export const loadConfirmers = (report: BreachReport, load: Load): readonly string[] =>
  report.status === 'absent' ? [] : listReportConfirmers(report.enteredBy, (role) => loadRoleHolders(role, load));

function toLineToSell({ quantity, isWhole, ...line }: ReportedLine, load: Load) {
  const lot = load(lotFold, lotStream(line.lot));
  return isWhole && lot.status === 'held' && compare(lot.quantity, quantity) === 0 ? line : { ...line, quantity };
}

export function loadConfirmingContext({ breach }: ConfirmBreachReport, load: Load, act: Act) {
  const report = load(breachReportFold, breachStream(breach));
  // The handovers take their ids from the report. So two people who confirm at once reserve a quota only once.
  const newId = (label?: string) => derivedId(breach, label);
  const lines =
    report.status === 'waiting'
      ? loadLinesToSell(
          { ...report, lines: report.lines.map((line) => toLineToSell(line, load)) },
          load,
          { ...act, actor: report.enteredBy, newId },
          true,
        )
      : [];
  return { report, lines, confirmers: loadConfirmers(report, load) };
}
