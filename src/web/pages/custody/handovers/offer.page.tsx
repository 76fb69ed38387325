// The page for offering all or part of a lot, also in answer to a request.
import type { ComponentChildren } from 'preact';
import { transferById, type CustodyTables, type LotRow, type RequestRow } from '#custody';
import { commandIdOfRequest, derivedId } from '#kernel';
import { ErrorSummary } from '#web/kit/form.tsx';
import type { Visit } from '#web/visit.ts';
import type { LotActionData } from '../lots/actions.ts';
import { OfferLotForm } from '../lots/actions.page.tsx';
import { formatLotName, describeMaterialAmount } from '../lots/naming.ts';
import type { RefusalExplained } from '../enforcement/refusal.ts';
import { RefusalNotice, RefusedByRulePage } from '../enforcement/refusal.page.tsx';
import { describeRequestedMaterial } from '../lots/requests.ts';
import { IfHandoverLeft } from '../breaches/already-left.tsx';
import { suggestNextLoad, RequestedLoads } from './requested-loads.tsx';

interface OfferPageProps {
  readonly visit: Visit;
  readonly tables: CustodyTables;
  readonly row: LotRow;
  readonly actions: LotActionData | undefined;
  readonly request: RequestRow | undefined;
  readonly refusal: RefusalExplained | undefined;
  readonly foreseen: ComponentChildren;
}

/**
 * A user may go back and submit the offer form again with different values. In that case, returns a sentence about the
 * offer that their first submission made.
 */
function describeEarlierOffer(visit: Visit, tables: CustodyTables): string | undefined {
  const { viewer, refused, words } = visit;
  if (refused?.rejection.name !== 'IdempotencyKeyReused') return undefined;
  const id = derivedId(commandIdOfRequest(viewer.person ?? '', refused.typed.get('idempotency-key') ?? ''));
  const offer = transferById(tables, viewer, id);
  return (
    offer &&
    words.custody.handovers.offer.another({
      amount: visit.formatWeighed(offer),
      receiver: visit.name(offer.to),
    })
  );
}

export function OfferPage({ visit, tables, row, actions, request, refusal, foreseen }: OfferPageProps) {
  const { materials } = visit.words;
  const { offer } = visit.words.custody.handovers;
  const question = describeEarlierOffer(visit, tables);
  const form = (
    <div class="lead near">
      {actions && (
        <OfferLotForm
          visit={visit}
          row={row}
          actions={actions}
          foreseen={foreseen}
          {...(request && suggestNextLoad({ visit, tables, request }, row))}
        />
      )}
      {request && <RequestedLoads visit={visit} tables={tables} request={request} />}
    </div>
  );
  if (refusal)
    return (
      <RefusedByRulePage
        visit={visit}
        refusal={refusal}
        ifLeft={<IfHandoverLeft visit={visit} refusal={refusal} lot={row} />}
      >
        <div class="handover">{form}</div>
      </RefusedByRulePage>
    );
  return (
    <div class="handover">
      <p class="when">
        <a href={`/lots/${row.key}`}>{formatLotName(visit, row.key)}</a>
      </p>
      <h1>
        <b>{describeMaterialAmount(visit, tables, row)}</b>
      </h1>
      {request && (
        <p class="big">
          {materials.waits.request({
            party: visit.name(request.party),
            goods: describeRequestedMaterial(visit, tables, request),
          })}
        </p>
      )}
      {question ? (
        <ErrorSummary visit={visit} text={question} />
      ) : (
        <RefusalNotice visit={visit} refusal={refusal} labels={{ amount: offer.amount, when: offer.when }} />
      )}
      {form}
    </div>
  );
}
