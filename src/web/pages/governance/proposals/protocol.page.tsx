// A protocol's page: what it says, the vote that adopted it, whether it is working, and its versions.
import type { ComponentChildren, VNode } from 'preact';
import { sharePath } from '#chronicle/adoption';
import { type Clause, type ProtocolOrigin, isForCouncil } from '#community';
import { AdoptedFromNote } from '#web/pages/chronicle/adoption/origin.tsx';
import { protocolSubjectKey } from '#history/record';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { clauseInWords } from '#web/kit/clause.ts';
import { Headline } from '#web/kit/headline.tsx';
import { More } from '#web/kit/more.tsx';
import { linkTo, Phrase } from '#web/kit/phrase.tsx';
import { Section } from '#web/kit/section.tsx';
import { UserText, UserTitle } from '#web/kit/written.tsx';
import { QuoteThisButton } from '#web/pages/chronicle/stories/quote-this.tsx';
import { WhatChanged } from '#web/kit/two-days.tsx';
import type { Visit } from '#web/visit.ts';
import type { ProtocolTextRow } from '#governance/deliberation/texts.queries.ts';
import { SuspensionsSection } from '../suspensions/suspensions.page.tsx';
import { mayPropose, newProposalPath } from './proposing/links.ts';
import { describeProtocolEnd, describeProtocolLimits, type ProtocolRow } from './protocol-status.ts';
import { AdoptingVote, Versions, type ProtocolVersion } from './protocol-versions.tsx';
import { describeCount, type VoteLine } from './rule-votes.ts';
import { VoteLines } from './vote-lines.tsx';
import { AskMembersButton } from './council.tsx';
import { type Renewal } from './renewal.ts';

interface ProtocolPageData {
  /** undefined if the protocol is no longer in force. */
  readonly row: ProtocolRow | undefined;
  /** The clauses that the reader, as a guardian, can suspend now. */
  readonly suspendable: readonly Clause[];
  /** The latest version of the protocol's text. */
  readonly text: ProtocolTextRow;
  /** All that it ever had, oldest first. */
  readonly versions: readonly ProtocolVersion[];
  /** Empty unless a vote has ended it. */
  readonly repeal: readonly VoteLine[];
  readonly origin: ProtocolOrigin | undefined;
  readonly working: ComponentChildren;
  readonly folds: ComponentChildren;
  readonly conflicts: VNode | null;
  /** Set once its end has been announced, or from the start if it is short. */
  readonly renewal: Renewal | undefined;
}

interface Props {
  readonly visit: Visit;
  readonly seen: ProtocolPageData;
}

/** The version with which it last came into force, and those since. */
const listPresentRun = ({ versions }: ProtocolPageData): readonly ProtocolVersion[] =>
  versions.slice(versions.findLastIndex(({ vote }) => vote.act === 'adopted' || vote.act === 'broughtBack'));

/** `In force since 14 April. The members adopted it by 80 to 21, and amended it twice.` */
function ProtocolLead({ visit, seen }: Props) {
  const { protocols, ruleVotes } = visit.words.decisions;
  const { row, text } = seen;
  const [first, ...later] = listPresentRun(seen);
  if (!first) return null;
  const { body, act, at } = first.vote;
  const amendments = later.filter(({ vote }) => vote.act === 'amended');
  const isEnforced = row !== undefined && row.clauses.length > 0;
  const lead = ruleVotes.lead({
    body,
    day: isEnforced ? undefined : visit.say.day(at),
    isBack: act === 'broughtBack',
    count: describeCount(visit, first.vote),
    amendments: amendments.length,
    changers: amendments.every(({ vote }) => vote.body === body) ? 'same' : 'other',
    link: linkTo('#versions'),
  });
  return (
    <>
      {isEnforced && `${protocols.since({ day: visit.say.day(first.text.enactedAt) })}. `}
      <Phrase of={lead} /> {row ? describeProtocolLimits(visit, row) : `${describeProtocolEnd(visit, text)}.`}
    </>
  );
}

function ProtocolClauses({ visit, seen: { row, text, origin, versions } }: Props) {
  const { protocols, effect, nothingElse } = visit.words.decisions;
  const { clauses } = text;
  const wording = versions.findLast(({ vote }) => vote.act !== 'renewed')?.text ?? text;
  const since = visit.words.dashboards.since.days({ from: visit.say.day(wording.enactedAt), to: undefined });
  const suspended = row?.suspended ?? [];
  return (
    <Section title={row ? protocols.says : effect.over} aside={row && versions.length > 1 && since}>
      {clauses.length === 0 && <p class="big">{nothingElse}</p>}
      {clauses.map((clause) => {
        const until = suspended.find((one) => one.clause === clause.id)?.until;
        return (
          <p class="big">
            {until !== undefined && <b>{protocols.suspended({ until: visit.formatDeadline(until) })} </b>}
            {clauseInWords(visit, clause)}
          </p>
        );
      })}
      {(versions.length === 1 || clauses.length === 0) && (
        <UserText class="quote">{visit.words.people.said({ text: text.prose })}</UserText>
      )}
      <AdoptedFromNote visit={visit} origin={origin} />
    </Section>
  );
}

function ProtocolButtons({ visit, seen: { row, text, versions, renewal } }: Props) {
  const { changing, forms } = visit.words.decisions;
  const at = `/protocols/${text.protocol}`;
  const canPropose = row !== undefined && visit.viewer.member && !visit.isPast;
  return (
    <>
      {!row && versions.at(-1)?.vote.path && mayPropose(visit) && (
        <ButtonLink href={newProposalPath({ again: text.proposal })}>{visit.words.decisions.bringBack}</ButtonLink>
      )}
      {canPropose && renewal && <ButtonLink href={renewal.href}>{renewal.action}</ButtonLink>}
      {canPropose && (
        <ButtonLink variant={renewal ? 'secondary' : 'primary'} href={`${at}/change`}>
          {changing.change.link}
        </ButtonLink>
      )}
      {canPropose && isForCouncil(row) && (
        <AskMembersButton visit={visit} ending={{ kind: 'repeal-protocol', protocol: row.key }} />
      )}
      <More visit={visit}>
        {canPropose && row.until !== null && renewal?.href !== `${at}/renewal` && (
          <a href={`${at}/renewal`}>{forms.renew.title}</a>
        )}
        {canPropose && <a href={`${at}/end`}>{changing.end.link}</a>}
        {versions.length === 1 && <WhatChanged visit={visit} about={protocolSubjectKey(text.protocol)} />}
        <a href={visit.to(sharePath(text.protocol))}>{visit.words.adoption.share.link}</a>
        {row && <QuoteThisButton visit={visit} kind="protocol" subject={text.protocol} />}
      </More>
    </>
  );
}

export function ProtocolPage(props: Props) {
  const { visit, seen } = props;
  const { row, text, versions } = seen;
  const { protocols } = visit.words.decisions;
  const [first] = listPresentRun(seen);
  return (
    <div class="protocol acts-last">
      <Headline detail={<ProtocolLead {...props} />} actions={<ProtocolButtons {...props} />}>
        <b>
          <UserTitle>{text.title}</UserTitle>
        </b>
      </Headline>
      {!row && (
        <p class="big">
          <b>{protocols.gone}</b> <VoteLines visit={visit} lines={seen.repeal} />
        </p>
      )}
      <div class="two">
        <ProtocolClauses {...props} />
        {first && <AdoptingVote visit={visit} vote={first.vote} isOnly={versions.length === 1} />}
      </div>
      {seen.conflicts}
      {seen.working}
      {row && <SuspensionsSection visit={visit} row={row} suspendable={seen.suspendable} />}
      {versions.length > 1 && <Versions visit={visit} latest={text} versions={versions} />}
      {seen.folds}
    </div>
  );
}
