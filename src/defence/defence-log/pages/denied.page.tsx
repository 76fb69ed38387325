// Lists the offers and sales that a protocol or a barrier stopped.
import type { DeniedOfferRow } from '../index.ts';
import type { Page } from '#runtime';
import { newCasePath } from '#history/cases/pages/subject.ts';
import { Pager } from '#web/kit/pager.tsx';
import type { RuleLink } from '#web/kit/rules.ts';
import { SpreadsheetLink } from '#web/kit/spreadsheet-link.tsx';
import { QuoteThisButton } from '#chronicle/stories/pages/quote-this.tsx';
import type { Visit } from '#web/visit.ts';

export type DeniedOfferItem = DeniedOfferRow & { readonly what: string; readonly rules: readonly RuleLink[] };

export function DeniedOffersPage({ visit, page }: { readonly visit: Visit; readonly page: Page<DeniedOfferItem> }) {
  const { words, say } = visit;
  const { defence } = words;
  return (
    <div class="slim">
      <p class="when">
        <a href={visit.to('/defence')}>{words.frame.defence}</a>
      </p>
      <h1>
        <b>{defence.deniedOffers}</b>
      </h1>
      <section class="lead">
        {page.rows.length === 0 && <p class="soft">{defence.noneDenied}</p>}
        <ul class="news">
          {page.rows.map(({ key, lot, what, actor, intendedReceiver, rules, at }) => (
            <li>
              <a href={visit.to(`/lots/${lot}`)}>{what}</a>
              <span>
                {defence.offeredBy({
                  name: visit.name(actor),
                  receiver: visit.name(intendedReceiver),
                  when: say.dayAndTime(at),
                })}
              </span>
              {rules.map(({ title, to }) => (
                <span>
                  {defence.rule} <a href={visit.to(to)}>{title}</a>
                </span>
              ))}
              <p class="foot">
                {!visit.isPast && <a href={newCasePath({ refusal: key })}>{words.cases.dispute.refusal}</a>}
                <a href={visit.to(`/case-files/refusal/${key}`)}>{words.caseFiles.link.download}</a>
              </p>
              <QuoteThisButton visit={visit} kind="refusal" subject={key} />
            </li>
          ))}
        </ul>
        <Pager visit={visit} next={page.next} path="/denied-offers" inline button />
        {page.rows.length > 0 && <SpreadsheetLink visit={visit} list="/denied-offers" />}
      </section>
    </div>
  );
}
