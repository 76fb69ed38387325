// Decides on reports. A request can be refused, but what has happened cannot: it is booked, and marked if it broke a rule.
import { accept, decider, defined, refuse, type Act, type Decision, type Event } from '#kernel';
import { isInNameOf, isUnrepresented } from '../lot-state/holder.ts';
import { custodyRejections } from '../lot-state/rejections.ts';
import { occurredAtField } from '../movements/movement.ts';
import { whyKeeperCannotRecord } from '../recorded-handovers/recorded-handover.ts';
import { saleFold, type Sale } from '../trade/sale.events.ts';
import { decideSale, type LoadedLine } from '../trade/selling.ts';
import type {
  ConfirmBreachReport,
  DeclineBreachReport,
  ExplainBreach,
  ReportBreach,
  WithdrawBreachReport,
} from './breach.commands.ts';
import type { loadConfirmingContext, loadReportingContext } from './breach.context.ts';
import { breachReportFold, type BreachEvent, type BreachReport, type ReportTerms } from './breach.events.ts';
import { breachRejections as rejections } from './rejections.ts';
import { bookReportedLine, judgeLine } from './reported-sale.ts';

type Reporting = Act & ReturnType<typeof loadReportingContext>;
type Confirming = Act & ReturnType<typeof loadConfirmingContext>;
type Answering = Act & Pick<Confirming, 'confirmers'>;

function assertMayReport({ terms, context }: LoadedLine): void {
  const unfit = whyKeeperCannotRecord(terms.passes, context);
  if (unfit && unfit.name !== 'AnswersForItself') throw unfit;
  if (!isUnrepresented(context.recipient, context.now)) throw rejections.NotReportable();
}

/** A hold only delays the confirmation. */
const withoutHolds = ({ context, ...line }: LoadedLine): LoadedLine => ({
  ...line,
  context: context.charter.status === 'absent' ? context : { ...context, charter: { ...context.charter, holds: [] } },
});

function assertOwnBlockedOffers(to: string, { blocked, lines }: Reporting): void {
  for (const offer of blocked) {
    const isOwn = offer.to === to && lines.some(({ lot }) => lot.material === offer.material);
    if (!isOwn) throw rejections.NotItsBlockedOffer();
    if (offer.isReported) throw rejections.ReportedAlready({ breach: offer.breach });
  }
}

export const breachReportingDecider = decider<BreachEvent, BreachReport>()({
  ...breachReportFold,
  decide: {
    ReportBreach(command: ReportBreach, _, context: Reporting): Decision<BreachEvent> {
      const { to, attempts = [], explanation } = command;
      const { actor: enteredBy, now, newId } = context;
      const loaded = context.lines.map(withoutHolds);
      loaded.forEach(assertMayReport);
      assertOwnBlockedOffers(to, context);
      // Try the booking now, so that nobody is asked to confirm what is impossible.
      const trial = decideSale({ sale: newId(), to }, loaded, bookReportedLine);
      if (!trial.accepted) return refuse(trial.rejection);

      const { occurredAt = now } = occurredAtField(command.occurredAt, now);
      const judged = loaded.map((line) => judgeLine(line, occurredAt));
      if (attempts.length === 0 && !judged.some(({ isRefused }) => isRefused))
        return refuse(rejections.NoRuleRefuses());
      const lines = judged.map(({ reported }) => reported);
      const data = { breach: newId(), to, enteredBy, occurredAt, lines, attempts, ...defined({ explanation }) };
      return accept({ type: 'BreachReported', data });
    },
  },
});

function requireReport(report: BreachReport, act: Act): ReportTerms {
  if (report.status === 'absent') throw rejections.NoSuchBreachReport();
  if (!isInNameOf(act)) throw custodyRejections.InAnotherName();
  return report;
}

function requireOwnReport(state: BreachReport, act: Act): ReportTerms {
  const report = requireReport(state, act);
  if (report.enteredBy !== act.actor) throw rejections.NotYourBreachReport();
  return report;
}

function requireReportToAnswer(state: BreachReport, context: Answering): ReportTerms {
  const report = requireReport(state, context);
  if (!context.confirmers.includes(context.actor)) throw rejections.MayNotAnswerBreachReport();
  if (state.status !== 'waiting') throw rejections.BreachReportSettled();
  return report;
}

export const breachAnswerDecider = decider<BreachEvent, BreachReport>()({
  ...breachReportFold,
  decide: {
    ExplainBreach({ breach, explanation }: ExplainBreach, state, act: Act): Decision<BreachEvent> {
      const report = requireOwnReport(state, act);
      if (report.explanation !== undefined) return refuse(rejections.BreachExplainedAlready());
      return accept({ type: 'BreachExplained', data: { breach, to: report.to, explanation } });
    },

    DeclineBreachReport({ breach, reason }: DeclineBreachReport, state, context: Answering): Decision<BreachEvent> {
      const { to } = requireReportToAnswer(state, context);
      return accept({ type: 'BreachReportDeclined', data: { breach, to, reason } });
    },

    WithdrawBreachReport({ breach }: WithdrawBreachReport, state, act: Act): Decision<BreachEvent> {
      const { to } = requireOwnReport(state, act);
      if (state.status !== 'waiting') return refuse(rejections.BreachReportSettled());
      return accept({ type: 'BreachReportWithdrawn', data: { breach, to } });
    },
  },
});

/** A confirmation is decided on the stream of the sale that it books. */
export const breachConfirmationDecider = decider<Event, Sale>()({
  ...saleFold,
  decide: {
    ConfirmBreachReport({ breach }: ConfirmBreachReport, _, context: Confirming): Decision<Event> {
      const { to, enteredBy, lines: reported } = requireReportToAnswer(context.report, context);
      const sale = context.newId();
      const booking = decideSale({ sale, to, proposedBy: enteredBy }, context.lines, (line) =>
        bookReportedLine(line, reported.find(({ lot }) => lot === line.lot.lot)?.broke),
      );
      const confirmed: BreachEvent = { type: 'BreachReportConfirmed', data: { breach, to, sale } };
      return booking.accepted ? { ...booking, events: [confirmed, ...booking.events] } : booking;
    },
  },
});
