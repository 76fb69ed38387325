// The layout that the forms for returns and loans share.
import type { ComponentChildren } from 'preact';
import type { CustodyTables, LotRow } from '#custody';
import type { Visit } from '#web/visit.ts';
import { formatLotName, describeMaterialAmount } from '../lots/naming.ts';
import type { RefusalExplained } from '../enforcement/refusal.ts';
import { RefusalNotice } from '../enforcement/refusal.page.tsx';

export interface LotFormProps {
  readonly visit: Visit;
  readonly tables: CustodyTables;
  readonly row: LotRow;
  readonly refusal: RefusalExplained | undefined;
}

interface FrameProps extends LotFormProps {
  readonly title: string;
  readonly labels: Readonly<Record<string, string>>;
  readonly children: ComponentChildren;
}

export function LotFormLayout({ visit, tables, row, refusal, title, labels, children }: FrameProps) {
  const { amount, when } = visit.words.custody.sales;
  return (
    <div class="handover">
      <p class="when">
        <a href={`/lots/${row.key}`}>{formatLotName(visit, row.key)}</a> · {describeMaterialAmount(visit, tables, row)}
      </p>
      <h1>
        <b>{title}</b>
      </h1>
      <RefusalNotice visit={visit} refusal={refusal} labels={{ amount, when, ...labels }} />
      <div class="slim">{children}</div>
    </div>
  );
}

export function SubmitWithNote({
  visit,
  row,
  text,
  note,
}: LotFormProps & { readonly text: string; readonly note: string }) {
  return (
    <>
      <p class="consequence">{note}</p>
      <div class="acts">
        <button class="btn">{text}</button>
        <a href={`/lots/${row.key}`}>{visit.words.form.cancel}</a>
      </div>
    </>
  );
}
