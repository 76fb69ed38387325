// Explains why a run or yield form was rejected: invalid fields, the rules that refused it, or the lots that block it.
import type { VNode } from 'preact';
import type { Obstacle } from '#custody/runs/recording/correcting.ts';
import type { Quantity } from '#kernel';
import { ErrorSummary } from '#web/kit/form.tsx';
import type { Visit } from '#web/visit.ts';
import { FindLink } from '../corrections/refused.page.tsx';
import { formatLotName } from '../lots/naming.ts';
import { RefusalNotice } from '../enforcement/refusal.page.tsx';
import { loadRuleRefusal } from '../enforcement/refusal.ts';
import { salesToCheckOn } from '../trade/reached-sales.tsx';

interface Details {
  readonly problems?: readonly { readonly property: string }[];
  readonly obstacles?: readonly {
    readonly lot: string;
    readonly act?: Obstacle;
    readonly missing?: Quantity;
    readonly heap?: string;
  }[];
  readonly lot?: string;
}

export async function renderRunRejection(visit: Visit): Promise<VNode | null> {
  if (!visit.refused || salesToCheckOn(visit)) return null;
  const byRule = await loadRuleRefusal(visit);
  if (byRule) return <RefusalNotice visit={visit} refusal={byRule} />;
  const words = visit.words.custody.runs;
  const details: Details = visit.refused.rejection.details;
  const obstacles = details.obstacles ?? (details.lot === undefined ? [] : [{ lot: details.lot }]);
  const fields: Readonly<Record<string, string>> = words.fields;
  const labels = (details.problems ?? []).map(({ property }) => [
    property,
    fields[property.replace(/.*\./, '')] ?? property,
  ]);
  return (
    <>
      <ErrorSummary visit={visit} labels={Object.fromEntries(labels)} />
      {obstacles.map(({ lot, act, missing, heap = lot }) => (
        <p class="bad">
          <a href={`/lots/${lot}`}>{formatLotName(visit, lot)}</a> {act && words.obstacles[act]}{' '}
          {missing && <FindLink visit={visit} heap={heap} missing={missing} />}
        </p>
      ))}
    </>
  );
}
