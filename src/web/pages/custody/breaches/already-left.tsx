// The way from a refusal to a report. The button posts what was typed, which keeps prices out of the address.
import { hasNoAccount, type LotRow } from '#custody';
import { defined } from '#kernel';
import { ActionButton } from '#web/kit/action-button.tsx';
import type { Visit } from '#web/visit.ts';
import type { RefusalExplained } from '../enforcement/refusal.ts';
import { isCommunityOrFacility } from '../recorded-handovers/handover-options.ts';
import { fieldOf } from '../trade/lines.form.ts';
import type { Breach } from '#custody/breaches/breaches.queries.ts';

type Fields = Readonly<Record<string, string>>;

export const mayReport = (visit: Visit, to: string | undefined, lots: readonly LotRow[]): boolean =>
  visit.actsAs('keeper') &&
  to !== undefined &&
  hasNoAccount(visit, to) &&
  lots.every(({ owner }) => isCommunityOrFacility(visit, owner));

export function AlreadyLeftButton({ visit, fields }: { readonly visit: Visit; readonly fields: Fields }) {
  const { hint, open } = visit.words.custody.intake.left;
  return (
    <div class="already-left">
      <p>{hint}</p>
      <ActionButton action="/breaches/new" values={fields} variant="secondary">
        {open}
      </ActionButton>
    </div>
  );
}

/** A handover has no price, and the report must not suggest that it had the last one. */
export const toFieldsOfHandover = (lot: string, amount = '', purpose = ''): Fields => ({
  [fieldOf(lot, 'chosen')]: 'on',
  [fieldOf(lot, 'amount')]: amount,
  [fieldOf(lot, 'purpose')]: purpose,
  [fieldOf(lot, 'price')]: '',
});

/** For entering a report again, apart from its lines. Only its author gets their own words back. */
export const toFieldsOfReport = ({ viewer, say }: Visit, breach: Breach): Fields => ({
  to: breach.to,
  when: say.local(breach.occurredAt),
  attempts: breach.attempts.join(),
  explanation: (breach.enteredBy === viewer.person && breach.explanation) || '',
});

interface Props {
  readonly visit: Visit;
  readonly refusal: RefusalExplained;
}

const toFieldsOfRefusal = ({ visit, refusal }: Props) =>
  defined({ to: refusal.party, attempts: refusal.quotable?.subject, when: visit.submittedField('when') });

export function IfSaleLeft({ lots, ...props }: Props & { readonly lots: readonly LotRow[] }) {
  const { visit, refusal } = props;
  if (!mayReport(visit, refusal.party, lots)) return null;
  const typed = [...(visit.refused?.typed ?? [])].filter(([name]) => /^(lines\.|currency$)/.test(name));
  return <AlreadyLeftButton visit={visit} fields={{ ...Object.fromEntries(typed), ...toFieldsOfRefusal(props) }} />;
}

export function IfHandoverLeft({ lot, ...props }: Props & { readonly lot: LotRow }) {
  const { visit, refusal } = props;
  if (!mayReport(visit, refusal.party, [lot])) return null;
  if (visit.submittedField('passes') === 'custody') return <p>{visit.words.custody.breaches.onlyOwnership}</p>;
  const line = toFieldsOfHandover(lot.key, visit.submittedField('amount'), visit.submittedField('purpose'));
  return <AlreadyLeftButton visit={visit} fields={{ ...line, ...toFieldsOfRefusal(props) }} />;
}
