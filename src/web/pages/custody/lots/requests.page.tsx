import { viewerActsFor, transferById, type CustodyTables, type LotRow, type RequestRow } from '#custody';
import type { RefusedRequest } from '#defence/defence-log';
import type { GovernanceTables } from '#governance';
import type { Sentence } from '#messages';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { ActionButton } from '#web/kit/action-button.tsx';
import { Pager } from '#web/kit/pager.tsx';
import { Phrase } from '#web/kit/phrase.tsx';
import { findRuleLink, markIfAnnulled } from '#web/kit/rules.ts';
import { Section } from '#web/kit/section.tsx';
import { DatedStepList } from '#web/kit/steps.tsx';
import { SpreadsheetLink } from '#web/kit/spreadsheet-link.tsx';
import { UserText } from '#web/kit/written.tsx';
import type { Visit } from '#web/visit.ts';
import type { LotActionData } from './actions.ts';
import { AnswerRequestForm } from './answers.page.tsx';
import { mayRequestMaterial } from '../handovers/ask-link.tsx';
import { ChooseLotForRequest } from '../handovers/asking.page.tsx';
import { RequestedLoads } from '../handovers/requested-loads.tsx';
import { describeMaterialAmount } from './naming.ts';
import { Headline } from '#web/kit/headline.tsx';
import { List, ListItem, Badge } from '#web/kit/list.tsx';
import { More } from '#web/kit/more.tsx';
import type { RefusalExplained } from '../enforcement/refusal.ts';
import { RefusalNotice } from '../enforcement/refusal.page.tsx';
import { describeRequestOutcome, isRequestPending, describeRequestedMaterial } from './requests.ts';
import { readsCommunity } from '#kernel';

export interface RequestsPageProps {
  readonly visit: Visit;
  readonly tables: CustodyTables;
  readonly governance: GovernanceTables;
  readonly heading: Sentence;
  /** The requests that the reader has to answer. */
  readonly waiting: readonly RequestRow[];
  /** The party that the lists are narrowed to. */
  readonly party: string | undefined;
  readonly rows: readonly RequestRow[];
  readonly next: string | undefined;
  /** Requests that a protocol or a barrier refused immediately. */
  readonly barred: readonly RefusedRequest[];
  readonly nextBarred: string | undefined;
}

function RequestList({ visit, tables, governance, party, waiting, rows, next }: RequestsPageProps) {
  const { requests: words, waits } = visit.words.materials;
  const isWaiting = ({ key }: RequestRow): boolean => waiting.some((one) => one.key === key);
  const all = [...waiting, ...rows.filter((row) => !isWaiting(row))];
  return all.length === 0 ? null : (
    <Section title={words.asked}>
      <List>
        {all.map((row) => (
          <ListItem
            href={visit.to(`/requests/${row.key}`)}
            title={words.row({ party: visit.name(row.party), goods: describeRequestedMaterial(visit, tables, row) })}
            detail={`${visit.say.day(row.requestedAt)} · ${describeRequestOutcome(visit, governance, row)}`}
          >
            {isWaiting(row) && <Badge tone="due">{waits.answer}</Badge>}
          </ListItem>
        ))}
      </List>
      <Pager visit={visit} next={next} path="/requests" query={{ party }} label={words.more} />
    </Section>
  );
}

function RefusedRequestList({ visit, tables, governance, party, barred, nextBarred }: RequestsPageProps) {
  const { say } = visit;
  const { materials } = visit.words;
  const { requests: words } = materials;
  if (barred.length === 0) return null;
  const listRefusingRuleTitles = ({ clauses, barriers, since }: RefusedRequest): string => {
    const codes = new Set([...clauses.map(({ protocol }) => protocol), ...barriers.map(({ barrier }) => barrier)]);
    const titles = [...codes].map((code) => {
      const rule = findRuleLink(governance, code, since);
      return markIfAnnulled(visit.words, rule, materials.quoted({ text: rule?.title ?? code }));
    });
    return say.list(titles);
  };
  return (
    <Section id="barred" title={readsCommunity(visit.viewer) ? words.attempts : words.barred}>
      <p class="soft">{words.barredWhy}</p>
      <List>
        {barred.map((row) => (
          <ListItem
            href={visit.to(`/refused-requests/${row.key}`)}
            title={words.row({ party: visit.name(row.party), goods: describeMaterialAmount(visit, tables, row) })}
            detail={`${say.day(row.at)} · ${words.by({ rules: listRefusingRuleTitles(row) })}`}
          >
            {row.upheldIn !== null && <Badge tone="good">{visit.words.defence.upheld.mark}</Badge>}
          </ListItem>
        ))}
      </List>
      <Pager
        visit={visit}
        next={nextBarred}
        path="/requests"
        query={{ party }}
        param="barred"
        anchor="barred"
        label={words.more}
      />
    </Section>
  );
}

export function RequestsPage(props: RequestsPageProps) {
  const { visit, heading, rows, barred } = props;
  const { requests: words } = visit.words.materials;
  if (visit.viewer.person === undefined) return <Headline>{words.closed}</Headline>;
  const actions = (
    <>
      {mayRequestMaterial(visit) && (
        <ButtonLink href="/requests/new">{visit.words.custody.handovers.asking.title}</ButtonLink>
      )}
      <More visit={visit}>
        {rows.length > 0 && <SpreadsheetLink visit={visit} list="/requests" filters={['party']} />}
      </More>
    </>
  );
  return (
    <>
      <Headline
        detail={rows.length + barred.length === 0 && (readsCommunity(visit.viewer) ? words.none : words.ownNone)}
        actions={actions}
      >
        <Phrase of={heading} />
      </Headline>
      <div class="halves">
        <RequestList {...props} />
        <RefusedRequestList {...props} />
      </div>
    </>
  );
}

export interface RequestPageProps {
  readonly visit: Visit;
  readonly tables: CustodyTables;
  readonly governance: GovernanceTables;
  readonly request: RequestRow;
  /** Undefined unless the reader may see the lot. */
  readonly lot: LotRow | undefined;
  readonly actions: LotActionData | undefined;
  /** The party for which the reader can withdraw the request, if any. */
  readonly takesBack: string | undefined;
  readonly refusal: RefusalExplained | undefined;
  /** When the request entered its current state. */
  readonly since: string;
}

export function RequestPage(props: RequestPageProps) {
  const { visit, tables, governance, request, lot, actions, takesBack, refusal, since } = props;
  const { request: words } = visit.words.materials;
  const party = visit.name(request.party);
  const steps = [
    { at: request.requestedAt, text: words.asked({ who: visit.nameOf(request.requestedBy) ?? party }), isAhead: false },
    ...(request.state === 'open'
      ? []
      : [{ at: since, text: `${describeRequestOutcome(visit, governance, request)}.`, isAhead: false }]),
  ];
  const lotId = (request.transfer && transferById(tables, visit.viewer, request.transfer)?.lot) ?? request.lot;
  const isOffered = !visit.isPast && request.state === 'offered' && viewerActsFor(visit, request.party, 'transfers');
  const more = takesBack !== undefined && (
    <More visit={visit}>
      <ActionButton action={`/requests/${request.key}/withdrawal`} onBehalfOf={takesBack}>
        {words.withdraw}
      </ActionButton>
    </More>
  );
  return (
    <>
      <Headline
        detail={<UserText as="span">{visit.words.materials.quoted({ text: request.purpose })}</UserText>}
        actions={more}
      >
        <Phrase
          of={words.title({
            party,
            goods: describeRequestedMaterial(visit, tables, request),
            isOpen: isRequestPending(request),
          })}
        />
      </Headline>
      <RefusalNotice visit={visit} refusal={refusal} />
      {actions && lot && request.state === 'open' && (
        <AnswerRequestForm visit={visit} row={lot} actions={actions} request={request} isAlone />
      )}
      {request.lot === null && request.state === 'open' && (
        <ChooseLotForRequest visit={visit} tables={tables} request={request} />
      )}
      {isOffered && (
        <p class="yours row deed">
          <span>{describeRequestOutcome(visit, governance, request)}</span>
          <ButtonLink href={`/lots/${lotId}`}>{words.answerOffer}</ButtonLink>
        </p>
      )}
      <div class="lead slim">
        <RequestedLoads visit={visit} tables={tables} request={request} />
        <Section title={words.story}>
          <DatedStepList visit={visit} steps={steps} />
          {request.state === 'open' && <p class="quiet">{describeRequestOutcome(visit, governance, request)}.</p>}
          {lotId !== null && (
            <p>
              <a href={visit.to(`/lots/${lotId}`)}>{words.lot}</a>
            </p>
          )}
        </Section>
      </div>
    </>
  );
}
