// Lists a lot's offers that were declined, withdrawn or expired.
import { listTransfers, type CustodyTables, type LotRow } from '#custody';
import { Section } from '#web/kit/section.tsx';
import { DatedStepList } from '#web/kit/steps.tsx';
import type { Visit } from '#web/visit.ts';

const MAX_OFFERS = 10;

const hasEnded = (state: string) => state === 'declined' || state === 'withdrawn' || state === 'lapsed';

export function renderEndedOffers(visit: Visit, { key: lot }: LotRow, tables: CustodyTables) {
  const { ended } = visit.words.custody.handovers;
  const steps = listTransfers(tables, visit.viewer, { lot, limit: MAX_OFFERS }).rows.flatMap(
    ({ state, to, settledAt }) =>
      hasEnded(state) && settledAt !== null
        ? { at: settledAt, text: ended[state]({ receiver: visit.name(to) }), isAhead: false }
        : [],
  );
  return steps.length === 0 ? undefined : (
    <Section title={ended.title}>
      <DatedStepList visit={visit} steps={steps.toReversed()} />
    </Section>
  );
}
