import type { VNode } from 'preact';
import type { CustodyTables, LinkRow, LotRow, Span } from '#custody';
import type { DatedBinding, StandingBarrier } from '#governance';
import { describeStart } from '#web/pages/governance/proposals/start.ts';
import { ActionButton } from '#web/kit/action-button.tsx';
import { formatExactQuantity } from '#web/kit/amount.tsx';
import { CaseFileLink } from '#web/kit/case-file-link.tsx';
import { PrintButton } from '#web/kit/print-button.tsx';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { describeClauseForLot } from '#web/kit/clause.ts';
import { linkTo, Phrase } from '#web/kit/phrase.tsx';
import { QrCode } from '#web/kit/qr.tsx';
import { Section } from '#web/kit/section.tsx';
import { DatedStepList } from '#web/kit/steps.tsx';
import { WhatChanged } from '#web/kit/two-days.tsx';
import type { Visit } from '#web/visit.ts';
import type { LotActionData } from './actions.ts';
import { LotActions } from './actions.page.tsx';
import { PendingAnswers } from './answers.page.tsx';
import type { LotParts, Link } from './custody-pages.ts';
import { CustodyTimeline } from '../custody-chain/custody-timeline.page.tsx';
import { listSpansWorthShowing } from '../custody-chain/custody-timeline.ts';
import {
  describeEventsSinceViewedTime,
  describeDifferencesFromToday,
  lotHeadingOf,
  describeOrigin,
  protocolsNoLongerBinding,
  type PresentLotState,
} from './lot.ts';
import { inputsOf, formatLotName } from './naming.ts';
import { Headline } from '#web/kit/headline.tsx';
import { More } from '#web/kit/more.tsx';
import type { RefusalExplained } from '../enforcement/refusal.ts';
import { RefusalNotice } from '../enforcement/refusal.page.tsx';
import { readsCommunity } from '#kernel';

export interface LotPageProps {
  readonly visit: Visit;
  readonly tables: CustodyTables;
  readonly row: LotRow;
  readonly parts: readonly LotParts[];
  readonly availability: VNode | undefined;
  /** The lot's own links. Its `spans` go back through the heaps that it was split off. */
  readonly chain: readonly LinkRow[];
  readonly spans: readonly Span[];
  readonly bindings: readonly DatedBinding[];
  readonly barriers: readonly StandingBarrier[];
  /** The open votes on protocols for this material that await the reader's ballot. */
  readonly votes: readonly { readonly proposal: string; readonly title: string }[];
  /** The lot's current state. Set only when viewing the past. */
  readonly present: PresentLotState | undefined;
  /** Undefined when viewing the past. */
  readonly actions: LotActionData | undefined;
  readonly refusal: RefusalExplained | undefined;
  /** The URL in the label's QR code. */
  readonly address: string;
}

function LotRules({ visit, row, bindings, barriers, votes, parts }: LotPageProps) {
  const { say } = visit;
  const { rules } = visit.words.materials;
  const isOnHold = parts.some((part) => part.isOnHold);
  if (!isOnHold && bindings.length + barriers.length + votes.length === 0) return null;
  return (
    <Section title={rules.title}>
      {isOnHold && <p class="big">{visit.words.holds.forbidden}</p>}
      {barriers.map(({ title, until }) => (
        <p class="big">{rules.barrier({ title, until: say.end.dayAndTime(until) })}</p>
      ))}
      {bindings.map(({ protocol, title, phases, until, clauses, suspended }) => {
        const link = linkTo(visit.to(`/protocols/${protocol}`));
        return (
          <>
            {clauses.map((clause) => (
              <p class="big">{describeClauseForLot(visit, clause, row.material, inputsOf(row))}</p>
            ))}
            <p>
              <Phrase
                of={
                  clauses.length > 0
                    ? rules.saysSo({ link, title, since: describeStart(visit, phases) })
                    : rules.suspended({ link, title })
                }
              />{' '}
              {until !== null && visit.words.decisions.protocols.ends({ day: say.end.day(until) })}
            </p>
            {clauses.length > 0 && suspended.length > 0 && (
              <p>
                <Phrase of={rules.suspended({ link, title })} />
              </p>
            )}
          </>
        );
      })}
      {votes.map(({ proposal, title }) => (
        <p class="wait">
          <a href={`/proposals/${proposal}`}>{rules.vote({ title })}</a>
        </p>
      ))}
    </Section>
  );
}

function LotLabel({ visit, tables, row, address }: LotPageProps) {
  const { community } = visit;
  const { materials } = visit.words;
  return (
    <Section class="print" title={materials.label.title}>
      <div class="label">
        <QrCode text={address} label={materials.label.code} isLasting />
        <p>
          <b>{tables.material.get(row.material)?.name ?? row.material}</b>
          <b>{formatExactQuantity(visit, row)}</b>
          {formatLotName(visit, row.key)}
          <br />
          {community?.name}
        </p>
      </div>
      <div class="acts">
        <PrintButton text={materials.label.print} />
      </div>
    </Section>
  );
}

function ChangesSinceViewedTime({
  visit,
  row,
  bindings,
  present,
}: LotPageProps & { readonly present: PresentLotState }) {
  const { changed } = visit.words.materials;
  const steps = describeEventsSinceViewedTime(visit, bindings, present);
  const gone = protocolsNoLongerBinding(bindings, present);
  const differences = describeDifferencesFromToday(visit, row, present);
  return (
    <Section title={changed.title}>
      {steps.length + gone.length + differences.length === 0 ? (
        <p>{changed.nothing}</p>
      ) : (
        <DatedStepList visit={visit} steps={steps} />
      )}
      {differences.map((text) => (
        <p>{text}</p>
      ))}
      {gone.map(({ title }) => (
        <p class="quiet">{changed.binding({ title })}</p>
      ))}
    </Section>
  );
}

function LeaveByNotice({ visit, row: { leaveBy, overdue } }: { readonly visit: Visit; readonly row: LotRow }) {
  const { lot } = visit.words.materials;
  return leaveBy === null ? null : (
    <b>
      <br />
      {(overdue === null ? lot.leaveBy : lot.overdue)({ day: visit.say.end.day(leaveBy) })}
    </b>
  );
}

const SecondButton = ({ href, text, isPosted }: Link) =>
  isPosted ? (
    <ActionButton action={href} variant="secondary">
      {text}
    </ActionButton>
  ) : (
    <ButtonLink href={href} variant="secondary">
      {text}
    </ButtonLink>
  );

/** One main button, the common actions beside it, and the rest under More. */
function LotHeadlineActions({ visit, row, chain, parts, actions }: LotPageProps) {
  const links: Link[] = visit.isPast ? [] : parts.flatMap((part) => part.links ?? []);
  const handOver = { href: `/lots/${row.key}/handover`, text: visit.words.materials.offer.title, isMain: true };
  const all: Link[] = [
    ...links.filter(({ isMain }) => isMain),
    ...(row.amount !== '0' && actions?.permissions.offer.may ? [handOver] : []),
    ...links.filter(({ isMain }) => !isMain),
  ];
  const buttons = parts.some(({ hasMainButton }) => hasMainButton) ? [] : all;
  const main = buttons.find(({ isMain }) => isMain);
  const beside = buttons.filter(({ isBeside }) => isBeside);
  // Answering a request comes first, and has its own button.
  const isAsked = actions?.permissions.offer.may && actions.requests.some(({ state }) => state === 'open');
  // A lot that has never changed hands gives a mediator nothing to judge, unless somebody disputes it.
  const hasChangedHands = chain.length > 1 || parts.some(({ isDivided }) => isDivided);
  const hasCaseFile = (readsCommunity(visit.viewer) && hasChangedHands) || parts.some(({ isDisputed }) => isDisputed);
  return (
    <>
      {main && (
        <ButtonLink href={main.href} {...(isAsked && { variant: 'secondary' })}>
          {main.text}
        </ButtonLink>
      )}
      {beside.map((link) => (
        <SecondButton {...link} />
      ))}
      <WhatChanged visit={visit} about={row.key} />
      <More visit={visit}>
        {all
          .filter((link) => link !== main && !beside.includes(link) && !link.isPosted)
          .map(({ href, text }) => (
            <a href={href}>{text}</a>
          ))}
        {hasCaseFile && <CaseFileLink visit={visit} kind="lot" id={row.key} />}
      </More>
    </>
  );
}

/** The chain as if its last span had not begun. */
const withoutLastSpan = (spans: readonly Span[]): Span[] =>
  spans.slice(0, -1).map((span, index, rest) => (index === rest.length - 1 ? { ...span, to: null } : span));

export function LotPage(props: LotPageProps) {
  const { visit, tables, row, chain, spans, present, actions, refusal, parts } = props;
  const isFilled = row.amount !== '0';
  const isMixed = parts.some((part) => part.isMixed);
  const custodian = parts.find((part) => part.holder)?.holder ?? row.custodian;
  const isStillLent = custodian !== row.custodian && chain.at(-1)?.how === 'entrusted';
  const shown = listSpansWorthShowing(isStillLent ? withoutLastSpan(spans) : spans);
  const hasOwnAnswer = parts.some(({ answersOffer }) => answersOffer);
  // An outsider's chain has only her own spans, so it can be empty for any lot.
  const isStruckOut = !isFilled && spans.length === 0 && readsCommunity(visit.viewer);
  const origin = !isStruckOut && (
    <>
      {describeOrigin(visit, row, chain[0], isMixed)}
      <LeaveByNotice visit={visit} row={row} />
    </>
  );
  return (
    <>
      <p class="when">{formatLotName(visit, row.key)}</p>
      <Headline detail={origin} actions={<LotHeadlineActions {...props} />}>
        <Phrase of={lotHeadingOf(visit, tables, { ...row, custodian }, isStruckOut)} />
      </Headline>
      <RefusalNotice visit={visit} refusal={refusal} />
      {parts.map(({ notice }) => notice)}
      {actions && <PendingAnswers visit={visit} row={row} actions={actions} parts={parts} />}
      <div class="lead">
        {props.availability}
        <CustodyTimeline visit={visit} spans={shown} />
      </div>
      <div class={isFilled ? 'two near' : 'lead slim'}>
        <div>
          {isFilled && <LotRules {...props} />}
          {parts.map(({ section }) => section)}
        </div>
        <div>
          {actions && isFilled && <LotActions visit={visit} row={row} actions={actions} hasOwnAnswer={hasOwnAnswer} />}
          {present ? <ChangesSinceViewedTime {...props} present={present} /> : isFilled && <LotLabel {...props} />}
        </div>
      </div>
    </>
  );
}
