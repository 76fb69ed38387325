// What the reader can do about the lines of a sale that are still on offer.
import { hasNoAccount, lotPermissionsFor, missingConfirmationRoles } from '#custody';
import { ActionButton } from '#web/kit/action-button.tsx';
import { formatExactQuantity } from '#web/kit/amount.tsx';
import { PostForm } from '#web/kit/form.tsx';
import { Section } from '#web/kit/section.tsx';
import { onBehalfOf } from '../lots/actions.ts';
import { ActionPanel } from '../lots/answers.page.tsx';
import { isKeeper } from '../recorded-handovers/handover-options.ts';
import { LineChoice, LineFields } from './line-fields.tsx';
import { fieldOf } from './lines.form.ts';
import { isOnOffer, isSold } from './lines.tsx';
import type { SaleProps } from './sale.ts';
import { formatPrice, nameLine } from './wording.ts';

function AcceptForm({ visit, sale, to, lines }: SaleProps) {
  const { answer: words } = visit.words.custody.trade;
  return (
    <Section title={words.title}>
      <p>{words.how}</p>
      <PostForm id="accept" action={`/sales/${sale}/acceptance`} onBehalfOf={onBehalfOf(visit, to)}>
        {lines.filter(isOnOffer).map(({ lot, material, sent: amount, unit, price }) => (
          <LineChoice
            lot={lot}
            isChosen={visit.refused?.typed.has(fieldOf(lot, 'chosen')) ?? !lines.some(isSold)}
            title={`${nameLine(visit, lines, { lot, material })}, ${formatExactQuantity(visit, { amount, unit })}`}
            detail={price ? formatPrice(visit, price) : ''}
          >
            <LineFields visit={visit} lot={lot} quantity={{ amount, unit }} label={words.arrived} />
          </LineChoice>
        ))}
      </PostForm>
      <div class="acts">
        <button class="btn" form="accept">
          {words.accept}
        </button>
        <ActionButton action={`/sales/${sale}/refusal`} onBehalfOf={onBehalfOf(visit, to)} variant="secondary">
          {lines.some(isSold) ? words.declineRest : words.decline}
        </ActionButton>
      </div>
    </Section>
  );
}

export function Answers(props: SaleProps) {
  const { visit, custody, governance, sale, to, lines } = props;
  const { viewer, people, now, say, words } = visit;
  const { trade, sales } = words.custody;
  const open = lines.filter(isOnOffer);
  if (open.length === 0 || visit.isPast) return null;
  const asking = { viewer, people, now, governance };
  const permissions = open.flatMap(({ lot }) => lotPermissionsFor(custody, asking, lot) ?? []);
  const mayAnswer = permissions.every(({ answer }) => answer.may);
  const missing = open
    .map(({ key, lot }) => ({ ...custody.transfer.require(key), madeOf: custody.lot.get(lot)?.madeOf }))
    .flatMap((offer) => missingConfirmationRoles(asking, offer, mayAnswer ? viewer.person : undefined))
    .map((role) => words.clauses.roles[role]);
  const button = (action: string, text: string) => (
    <ActionButton class="acts" action={`/sales/${sale}/${action}`}>
      {text}
    </ActionButton>
  );

  function renderNextStep() {
    if (permissions.some(({ confirm }) => confirm.may))
      return (
        <ActionPanel title={words.materials.confirm.title}>
          <p>
            {trade.answer.covers} {hasNoAccount(visit, to) && sales.completes}
          </p>
          {button('confirmation', trade.answer.confirm)}
        </ActionPanel>
      );
    if (missing.length > 0)
      return <p class="wait">{words.materials.answer.second({ role: say.list([...new Set(missing)]) })}</p>;
    if (mayAnswer) return <AcceptForm {...props} />;
    if (!isKeeper(visit) || !hasNoAccount(visit, to))
      return <p class="wait">{trade.answer.waits({ buyer: visit.name(to) })}</p>;
    return (
      <ActionPanel title={sales.collected.title({ buyer: visit.name(to) })}>
        <p>{sales.collected.text}</p>
        {button('acceptance', sales.collected.act)}
      </ActionPanel>
    );
  }

  return (
    <div class="sale-answers no-print">
      {renderNextStep()}
      {permissions.every(({ withdraw }) => withdraw.may) && (
        <ActionButton class="acts" action={`/sales/${sale}/withdrawal`} variant="secondary">
          {words.materials.offered.withdraw}
        </ActionButton>
      )}
    </div>
  );
}
