// The page for one correction: what it changes, who entered and confirmed it, and what the reader has to do.
import type { ComponentChildren } from 'preact';
import type { CorrectionRow } from '#custody/corrections';
import type { Correctors } from '#custody/lot-state/remedy.ts';
import { compare } from '#kernel';
import { ActionButton } from '#web/kit/action-button.tsx';
import { formatExactQuantity } from '#web/kit/amount.tsx';
import { PostForm } from '#web/kit/form.tsx';
import type { Visit } from '#web/visit.ts';
import { formatEntryTitle, type CorrectionPageProps } from './corrections.ts';
import { BackToLot } from './lists.page.tsx';
import { CorrectionErrors } from './refused.page.tsx';
import { Load, type WithLedger, ReportOfEntry } from './load.tsx';

interface Props {
  readonly visit: Visit;
  readonly row: CorrectionRow;
}

function AnswerCorrectionForm({ visit, row, correctors }: Props & { readonly correctors: Correctors }) {
  const { person = '' } = visit.viewer;
  const words = visit.words.custody.corrections;
  const because = row.because && words.because[row.because];
  const renderDropButton = (label: string) => (
    <ActionButton action={`/corrections/${row.key}/refusal`} variant="secondary">
      {label}
    </ActionButton>
  );
  if (correctors.seconds.includes(person)) {
    const mayDrop = person === row.proposedBy || correctors.decliners.includes(person);
    return (
      <div class="yours">
        <h2>{words.isItRight}</h2>
        <p>{because}</p>
        <div class="acts">
          <ActionButton action={`/corrections/${row.key}/confirmation`}>{words.confirm}</ActionButton>
          {mayDrop && renderDropButton(words.decline)}
        </div>
        {!mayDrop && <p>{words.involved}</p>}
      </div>
    );
  }
  const seconds = correctors.seconds.flatMap((one) => visit.nameOf(one) ?? []);
  return (
    <>
      <p>
        {because} {seconds.length > 0 && words.whoCan({ names: visit.say.list(seconds, 'disjunction') })}
      </p>
      {row.proposedBy === person && <div class="acts">{renderDropButton(words.withdraw)}</div>}
    </>
  );
}

function CorrectionTimeline({
  visit,
  row: { state, proposedBy, proposedAt, settledBy, settledAt },
  told,
}: Props & { readonly told: readonly string[] }) {
  const words = visit.words.custody.corrections;
  const settled =
    state === 'made' ? words.confirmedBy : settledBy === proposedBy ? words.withdrawnBy : words.declinedBy;
  const wasAlone = state === 'made' && settledBy === proposedBy;
  return (
    <ul class="news">
      <li>
        {words.enteredBy({ name: visit.name(proposedBy) })}
        <span>{visit.formatDayAndTime(proposedAt)}</span>
      </li>
      {settledAt && !wasAlone && (
        <li>
          {settledBy ? settled({ name: visit.name(settledBy) }) : words.saleCancelled}
          <span>{visit.formatDayAndTime(settledAt)}</span>
        </li>
      )}
      {told.length > 0 && <li>{words.told({ names: visit.say.list(told.map((party) => visit.name(party))) })}</li>}
    </ul>
  );
}

interface PageProps extends CorrectionPageProps, WithLedger, Props {
  readonly correctors: Correctors;
  readonly isUnread: boolean;
  readonly told: readonly string[];
  /** The sales that the correction would reach. */
  readonly sales: ComponentChildren;
  readonly enterAgain: ComponentChildren;
  readonly disputes: ComponentChildren;
}

export function CorrectionPage(props: PageProps) {
  const { visit, custody, ledger, row, isUnread, told, sales, enterAgain } = props;
  const words = visit.words.custody.corrections;
  const isMade = row.state === 'made';
  const [before, after] = isMade ? words.figures.made : words.figures.proposed;
  const lot = row.bookedOn ?? row.lot;
  const isLoweredHandover =
    visit.viewer.member && row.state !== 'dropped' && row.cause === 'arrival' && compare(row.quantity, row.was) < 0;
  return (
    <div class="slim corrections">
      <BackToLot visit={visit} lot={lot} />
      <h1>
        {formatEntryTitle(visit, custody, row)}. <b>{words.states[row.state]}</b>
      </h1>
      <Load visit={visit} ledger={ledger} entry={row.entry} />
      <CorrectionErrors visit={visit} custody={custody} />
      <dl class="before-after">
        <dt>{before}</dt>
        <dd>{isMade ? <del>{formatExactQuantity(visit, row.was)}</del> : formatExactQuantity(visit, row.was)}</dd>
        <dt>{after}</dt>
        <dd>
          <b>{row.quantity.amount === '0' ? words.struck : formatExactQuantity(visit, row.quantity)}</b>
        </dd>
      </dl>
      {isLoweredHandover && <p>{row.neverLeft ? words.rest.goesBack : words.rest.isLost}</p>}
      {row.reason !== null && (
        <p class="big">
          <q>{row.reason}</q>
        </p>
      )}
      {sales}
      {row.state === 'waiting' && !visit.isPast && (
        <>
          <ReportOfEntry visit={visit} ledger={ledger} entry={row.entry} />
          <AnswerCorrectionForm {...props} />
        </>
      )}
      {isUnread && !visit.isPast && (
        <PostForm action={`/corrections/${row.key}/acknowledgement`} class="yours">
          <h2>{words.concernsYou}</h2>
          <p>{words.yourRecords}</p>
          <button class="btn wide">{words.acknowledge}</button>
        </PostForm>
      )}
      {enterAgain}
      <CorrectionTimeline visit={visit} row={row} told={told} />
      {props.disputes}
      {isMade && (
        <p class="foot">
          <a href={`/lots/${lot}?asOf=${row.since - 1}`}>{words.asItWas}</a>
        </p>
      )}
    </div>
  );
}
