// The stand-alone page for offering all or part of a lot. Used to answer a request, or to correct a rejected form.
import { transferById, type CustodyTables, type LotRow, type RequestRow } from '#custody';
import { commandIdOfRequest, derivedId, quantityOf } from '#kernel';
import { Mend } from '#web/kit/form.tsx';
import type { Visit } from '#web/visit.ts';
import type { Acts } from '../../lots/pages/acts.ts';
import { HandOver } from '../../lots/pages/acts.page.tsx';
import { numberShown, what } from '../../lots/pages/naming.ts';
import type { RefusalExplained } from '../../enforcement/pages/refusal.ts';
import { Refusal } from '../../enforcement/pages/refusal.page.tsx';
import { whatWasAsked } from '../../lots/pages/requests.ts';
import { nextLoad, RequestedLoads } from './requested-loads.tsx';

interface OfferSeen {
  readonly visit: Visit;
  readonly tables: CustodyTables;
  readonly row: LotRow;
  readonly acts: Acts | undefined;
  readonly request: RequestRow | undefined;
  readonly refusal: RefusalExplained | undefined;
}

/** If the user went back and resubmitted the form with changes, describes the offer that it has already made. */
function offeredBefore(visit: Visit, tables: CustodyTables): string | undefined {
  const { viewer, refused, words } = visit;
  if (refused?.rejection.name !== 'IdempotencyKeyReused') return undefined;
  const id = derivedId(commandIdOfRequest(viewer.person ?? '', refused.typed.get('idempotency-key') ?? ''));
  const offer = transferById(tables, viewer, id);
  return offer && words.custody.handovers.offer.another(visit.amount(quantityOf(offer)), visit.name(offer.to));
}

export function OfferPage({ visit, tables, row, acts, request, refusal }: OfferSeen) {
  const {
    materials,
    custody: {
      handovers: { offer },
    },
  } = visit.words;
  const question = offeredBefore(visit, tables);
  return (
    <div class="handover">
      <p class="when">
        <a href={`/lots/${row.key}`}>{materials.number(numberShown(row.number))}</a>
      </p>
      <h1>
        <b>{what(visit, tables, row)}</b>
      </h1>
      {request && (
        <p class="big">{materials.waits.request(visit.name(request.party), whatWasAsked(visit, tables, request))}</p>
      )}
      {question ? (
        <Mend visit={visit} text={question} />
      ) : (
        <Refusal visit={visit} refusal={refusal} labels={{ amount: offer.amount, when: offer.when }} />
      )}
      <div class="lead near">
        {acts && (
          <HandOver visit={visit} row={row} acts={acts} {...(request && nextLoad({ visit, tables, request }, row))} />
        )}
        {request && <RequestedLoads visit={visit} tables={tables} request={request} />}
      </div>
    </div>
  );
}
