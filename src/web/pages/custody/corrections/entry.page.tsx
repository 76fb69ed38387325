// One entry, with the forms that correct it or strike it out.
import type { ComponentChildren } from 'preact';
import type { CorrectionRow, EntryRow } from '#custody/corrections';
import { AmountField, formatExactQuantity } from '#web/kit/amount.tsx';
import { Field, PostForm, Radios } from '#web/kit/form.tsx';
import type { Visit } from '#web/visit.ts';
import { CheckedSalesField } from '../trade/reached-sales.tsx';
import { formatEntryTitle, entryPath, type CorrectionPageProps } from './corrections.ts';
import { BackToLot, CorrectionsOfLot, WaitingCorrections } from './lists.page.tsx';
import { CorrectionErrors } from './refused.page.tsx';
import { Load, type WithLedger, ReportOfEntry } from './load.tsx';

const mayCorrectSource = ({ viewer }: Visit, { cause, by }: EntryRow): boolean =>
  cause === 'intake' && (viewer.roles.includes('keeper') || (viewer.member && viewer.person === by));

function RestField({ visit }: { readonly visit: Visit }) {
  const { question, neverLeft, lost } = visit.words.custody.corrections.rest;
  const options = [
    ['never-left', neverLeft],
    ['lost', lost],
  ] as const;
  return <Radios visit={visit} name="rest" label={question} value="never-left" options={options} />;
}

function EntryForms({ visit, entry, asksAboutRest }: Pick<Props, 'visit' | 'entry' | 'asksAboutRest'>) {
  const words = visit.words.custody.corrections;
  return (
    <>
      <PostForm action={`${entryPath(entry)}/amount`}>
        <input type="hidden" name="unit" value={entry.unit} />
        <CheckedSalesField visit={visit} />
        <AmountField visit={visit} name="amount" label={words.amount} unit={entry.unit} required />
        {asksAboutRest && <RestField visit={visit} />}
        <Field visit={visit} name="reason" label={words.reason} autocomplete="off" />
        {entry.cause === 'arrival' && visit.viewer.member && !asksAboutRest && (
          <p class="consequence">{words.lowerArrival}</p>
        )}
        <div class="acts">
          <button class="btn wide">{words.save}</button>
        </div>
        <p class="soft">{entry.cause === 'arrival' ? words.because.arrival : words.next}</p>
      </PostForm>
      {entry.amount !== '0' && entry.cause !== 'arrival' && (
        <details open={visit.refused?.typed.has('why')}>
          <summary>{words.never}</summary>
          <PostForm action={`${entryPath(entry)}/striking`}>
            <CheckedSalesField visit={visit} />
            <Field visit={visit} name="why" label={words.why} hint={words.whyHint} required autocomplete="off" />
            <div class="acts">
              <button class="btn line">{words.strike}</button>
            </div>
          </PostForm>
        </details>
      )}
    </>
  );
}

interface Props extends CorrectionPageProps, WithLedger {
  readonly entry: EntryRow;
  readonly mayCorrect: boolean;
  /** Whether the entry is a handover whose rest may never have left. */
  readonly asksAboutRest: boolean;
  readonly author: string;
  readonly rows: readonly CorrectionRow[];
  /** The sales that a correction would reach. */
  readonly sales: ComponentChildren;
}

export function EntryPage({ entry, author, mayCorrect, asksAboutRest, ledger, sales, ...shown }: Props) {
  const { visit, custody } = shown;
  const words = visit.words.custody.corrections;
  return (
    <div class="slim corrections">
      <BackToLot visit={visit} lot={entry.listedOn} />
      <h1>
        {formatEntryTitle(visit, custody, entry)}:{' '}
        <b>{entry.amount === '0' ? words.struck : formatExactQuantity(visit, entry)}</b>
      </h1>
      <Load visit={visit} ledger={ledger} entry={entry.entry} />
      <p class="quote">
        {author}, {visit.formatDayAndTime(entry.at)}
      </p>
      <CorrectionErrors visit={visit} custody={custody} />
      <WaitingCorrections {...shown} />
      {sales}
      {!visit.isPast && mayCorrect && (
        <>
          <ReportOfEntry visit={visit} ledger={ledger} entry={entry.entry} />
          <EntryForms visit={visit} entry={entry} asksAboutRest={asksAboutRest} />
        </>
      )}
      {!visit.isPast && mayCorrectSource(visit, entry) && (
        <p class="foot">
          <a href={`/lots/${entry.lot}/source`}>{visit.words.custody.names.source.title}</a>
        </p>
      )}
      <CorrectionsOfLot {...shown} />
    </div>
  );
}
