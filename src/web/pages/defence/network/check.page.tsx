// The gate check page: the answer in one large word, the reason, and the form for the next label.
import { ANY_OUTSIDER, findLotUnchecked, type CustodyTables, type loansView, type LotLeaving } from '#custody';
import type { GovernanceTables, mandatesView } from '#governance';
import { Rejection } from '#kernel';
import { GATE_GROUNDS, type GateCheck } from '#defence/network';
import type { ReaderOf } from '#runtime';
import { refusalText } from '#web/refused.tsx';
import { AsOfField } from '#web/kit/as-of-field.tsx';
import { Field, Select } from '#web/kit/form.tsx';
import { listActiveParties } from '#web/kit/members.ts';
import { sortByName } from '#web/kit/order.ts';
import { formatLotName, describeMaterialAmount } from '#web/pages/custody/lots/naming.ts';
import { explainRuleRefusal } from '#web/pages/custody/enforcement/refusal.ts';
import type { Visit } from '#web/visit.ts';

export interface GateCheckDetails extends GateCheck {
  readonly containerName: string | undefined;
  readonly custody: CustodyTables;
  readonly loans: ReaderOf<typeof loansView.tables>;
  readonly governance: GovernanceTables;
  readonly mandates: ReaderOf<typeof mandatesView.tables>;
}

interface Props {
  readonly visit: Visit;
  readonly checked: GateCheckDetails;
}

function explainGateAnswer({ visit, checked }: Props, { ground, to, refusal }: LotLeaving): readonly string[] {
  const { grounds } = visit.words.network.check;
  if (refusal?.name === 'NotTheirsToTake')
    return [grounds.notTheirs({ party: visit.name(String(refusal.details['party'])) })];
  if (refusal) {
    const rejection = Rejection.fromJSON(refusal);
    const byRule = explainRuleRefusal(visit, checked.governance, checked.mandates, rejection);
    if (!byRule) return [refusalText(visit, rejection)];
    const rules = byRule.rules.map(
      ({ title, says }) => `${visit.words.people.said({ text: title })}: ${says.join(' ')}`,
    );
    return [...byRule.barriers, ...rules];
  }
  if (ground === 'depends') return [grounds.depends];
  if (ground === 'not-for-sale') return [grounds.notForSale];
  if (to === null || ground === 'free') return [grounds.free];
  return [
    ground === 'offered' ? grounds.offered({ party: visit.name(to) }) : grounds.handedOver({ party: visit.name(to) }),
  ];
}

function CheckedLotItem({ leaving, ...props }: Props & { readonly leaving: LotLeaving }) {
  const { visit, checked } = props;
  const row = findLotUnchecked(checked.custody, leaving.lot);
  const loan = checked.loans.loan.get(leaving.lot);
  const isWithMember = loan?.accepted && visit.people.member.get(loan.borrower) !== undefined;
  return (
    <li>
      <a href={visit.to(`/lots/${leaving.lot}`)}>{formatLotName(visit, leaving.lot)}</a>
      {row && `: ${describeMaterialAmount(visit, checked.custody, row)}`}
      {isWithMember && (
        <p>
          <b>{visit.words.network.check.onLoan({ borrower: visit.name(loan.borrower) })}</b>
        </p>
      )}
      {explainGateAnswer(props, leaving).map((reason) => (
        <p>{reason}</p>
      ))}
    </li>
  );
}

function RecipientForm({ visit, checked }: Props) {
  const { check } = visit.words.network;
  const outsiders = sortByName([...listActiveParties(visit, 'external'), ...listActiveParties(visit, 'carrier')]);
  if ((outsiders.length === 0 && checked.answer !== 'wait') || checked.lots.length === 0) return null;
  const taker = checked.lots[0]?.to ?? '';
  const options = outsiders.map(({ id, name }) => [id, name] as const);
  return (
    <form method="get" action="/network/gate" class="gate-taker">
      <AsOfField visit={visit} />
      <input type="hidden" name="label" value={checked.container ?? checked.lots[0]?.lot} />
      <Select
        visit={visit}
        name="to"
        label={check.taker}
        value={taker}
        options={[['', visit.words.form.choose], ...options, [ANY_OUTSIDER, check.anybody]]}
        required
      />
      <button class="btn line">{check.again}</button>
    </form>
  );
}

/** If a container may not leave, only the lots that hold it back are listed. */
function GateAnswer(props: Props) {
  const { visit, checked } = props;
  const { check } = visit.words.network;
  const { answer, container, containerName, lots } = checked;
  const deciding = lots.filter(({ ground }) => GATE_GROUNDS[answer].includes(ground));
  return (
    <div id="answer">
      <p class={`gate-word ${answer === 'not-yet' ? 'wait' : answer}`} role="alert">
        {check.answers[answer]}
      </p>
      <section>
        {container !== null && (
          <h2>
            <a href={visit.to(`/containers/${container}`)}>{containerName}</a>
          </h2>
        )}
        {lots.length === 0 && <p>{check.emptyContainer}</p>}
        <ul class="news">
          {deciding.map((leaving) => (
            <CheckedLotItem {...props} leaving={leaving} />
          ))}
        </ul>
        <RecipientForm {...props} />
      </section>
    </div>
  );
}

export function GateCheckPage({
  visit,
  result,
}: {
  readonly visit: Visit;
  readonly result: GateCheckDetails | Rejection | undefined;
}) {
  const { check } = visit.words.network;
  const { aim, denied, noCamera, notLoaded } = visit.words.custody.intake.scan;
  const isRefused = result instanceof Rejection;
  return (
    <div class="slim gate-check">
      <h1>
        <b>{check.question}</b>
      </h1>
      {!result && <p class="quote">{check.about}</p>}
      {isRefused && (
        <p class="wrong" role="alert" id="answer">
          <b>{refusalText(visit, result)}</b>
        </p>
      )}
      {result && !isRefused && <GateAnswer visit={visit} checked={result} />}
      <button class="btn tall" id="scan" type="button" hidden>
        {result ? check.scanNext : check.scan}
      </button>
      <p
        id="scan-note"
        role="status"
        data-aim={aim}
        data-foreign={check.foreign}
        data-denied={denied}
        data-no-camera={noCamera}
        data-not-loaded={notLoaded}
      />
      <form method="get" action="/network/gate">
        <AsOfField visit={visit} />
        <Field
          visit={visit}
          name="label"
          label={check.label}
          value={isRefused ? visit.query['label'] : ''}
          autocomplete="off"
          autocapitalize="none"
          required
        />
        <div class="acts">
          <button class="btn line">{check.submit}</button>
        </div>
      </form>
    </div>
  );
}
