import type { VNode } from 'preact';
import { isOurPartyInView } from '#community';
import { MaterialList, type Materials } from '#web/pages/custody/enforcement/open-materials.tsx';
import type { DeniedOfferRow, RefusedRequest } from '#defence/defence-log';
import { findOnlyTally, VoteLines } from '#web/pages/governance/proposals/vote-lines.tsx';
import { CaseFileLink } from '#web/kit/case-file-link.tsx';
import { shortenToExcerpt } from '#web/kit/excerpt.ts';
import { Phrase } from '#web/kit/phrase.tsx';
import { RollBarWithCounts } from '#web/kit/roll.tsx';
import { RequestMaterialLink } from '#web/pages/custody/handovers/ask-link.tsx';
import { QuoteThisButton } from '#web/pages/chronicle/stories/quote-this.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import type { RuleShown } from './refusal.ts';
import { mayWrite } from '#chronicle/media';
import { Headline } from '#web/kit/headline.tsx';
import { More } from '#web/kit/more.tsx';
import { findPartySpokenFor } from '#history/cases';
import { newCasePath } from '#web/pages/history/cases/subject.ts';
import { type LotRow } from '#custody';
import { convert, readsCommunity } from '#kernel';
import { toAmountField } from '#web/kit/amount.tsx';
import { AlreadyLeftButton, mayReport, toFieldsOfHandover } from '#web/pages/custody/breaches/already-left.tsx';

interface Props {
  readonly visit: Visit;
  readonly what: string;
  readonly rules: readonly RuleShown[];
}

interface RefusalProps extends Props {
  readonly row: RefusedRequest;
  readonly cases: VNode | undefined;
  /** Whether it counts towards a lockout. */
  readonly counts: boolean;
  /** The material's name, as used within a sentence. */
  readonly stuff: string;
  /** The materials that the party could request instead. Undefined unless the viewer acts for that party. */
  readonly instead: Materials | undefined;
}

function RuleSection({ visit, rule }: { readonly visit: Visit; readonly rule: RuleShown }) {
  const { defence } = visit.words;
  const tally = findOnlyTally(rule.votes);
  const latest = rule.votes.at(-1)?.vote.path;
  return (
    <section>
      <h2>
        {defence.rule[rule.kind]} <a href={visit.to(rule.to)}>{rule.title}</a>
      </h2>
      {rule.isAnnulled && <p class="wait">{visit.words.disputes.wasAnnulled}</p>}
      {rule.prose !== '' && (
        <p class="big quote">{visit.words.people.said({ text: shortenToExcerpt(rule.prose, 320) })}</p>
      )}
      {rule.says.map((one) => (
        <p>{one}</p>
      ))}
      {tally && <RollBarWithCounts visit={visit} vote={tally} />}
      <p>
        <VoteLines visit={visit} lines={rule.votes} />
        {latest && [' · ', <a href={visit.to(`${latest}/recount`)}>{defence.checkCount}</a>]}
      </p>
    </section>
  );
}

/** Shows what the party could request instead, and how it can challenge the rule. */
function AlternativesToRefusedRequest({ visit, instead }: { readonly visit: Visit; readonly instead: Materials }) {
  const {
    words: { defence },
  } = visit;
  return (
    <>
      <Section title={defence.instead}>
        {instead.length === 0 && <p>{defence.nothingElse}</p>}
        <MaterialList materials={instead} />
        {instead.length > 0 && <RequestMaterialLink visit={visit} />}
      </Section>
      <Section title={defence.wrongRule}>
        <p>{defence.wrongRuleNext}</p>
        <p class="soft">{defence.seen}</p>
      </Section>
    </>
  );
}

export function RefusalPage({ visit, row, stuff, what, rules, cases, counts, instead }: RefusalProps) {
  const { defence, materials } = visit.words;
  const party = visit.name(row.party);
  const barred = rules[0] && rules.every((one) => one.barsByName) && materials.refused.barredBuyer({ name: party });
  const isOver = !rules.some(({ stillApplies, isAnnulled }) => stillApplies && !isAnnulled);
  const asked = { goods: what, party, isTaken: row.act === 'acceptance' };
  return (
    <>
      <h1>{isOver ? <b>{defence.wasRefused}</b> : barred || <Phrase of={defence.staysHere({ material: stuff })} />}</h1>
      <p class="big">{(instead ? defence.youAsked : defence.partyAsked)(asked)}</p>
      <p class="soft">{visit.say.moment(row.at)}</p>
      {row.upheldIn !== null && (
        <p class="wait">
          {defence.upheld.says} {counts && defence.upheld.counts}{' '}
          <a href={visit.to(`/cases/${row.upheldIn}`)}>{defence.upheld.see}</a>
        </p>
      )}
      <div class={instead ? 'two' : 'lead'}>
        <div>
          {rules.map((rule) => (
            <RuleSection visit={visit} rule={rule} />
          ))}
          {cases}
        </div>
        {instead && (
          <div>
            <AlternativesToRefusedRequest visit={visit} instead={instead} />
          </div>
        )}
      </div>
      <More visit={visit}>
        <a href={visit.to(`/refused-requests?party=${row.party}`)}>{defence.allOf({ party })}</a>
        {readsCommunity(visit.viewer) && row.lot !== null && <a href={visit.to(`/lots/${row.lot}`)}>{defence.lot}</a>}
        {mayWrite(visit) && <QuoteThisButton visit={visit} kind="refusal" subject={row.key} />}
        <CaseFileLink visit={visit} kind="refusal" id={row.key} />
      </More>
    </>
  );
}

interface BlockedOfferProps extends Props {
  readonly row: DeniedOfferRow;
  readonly lot: LotRow;
  /** The id of the report that says that the material left all the same. */
  readonly breach: string | undefined;
}

function IfItLeft({ visit, row, lot, breach }: BlockedOfferProps) {
  const { noRefusal, see } = visit.words.custody.breaches;
  if (breach)
    return (
      <p class="big">
        {noRefusal} <a href={visit.to(`/breaches/${breach}`)}>{see}</a>
      </p>
    );
  if (row.passes === 'custody' || !mayReport(visit, row.intendedReceiver, [lot])) return null;
  const line = toFieldsOfHandover(row.lot, toAmountField(visit, convert(row, lot.unit).amount));
  return <AlreadyLeftButton visit={visit} fields={{ ...line, to: row.intendedReceiver, attempts: row.key }} />;
}

export function BlockedOfferPage(props: BlockedOfferProps) {
  const { visit, row, what, rules, breach } = props;
  const { defence } = visit.words;
  const offer = { name: visit.capitalisedName(row.actor), goods: what, receiver: visit.name(row.intendedReceiver) };
  const mayDispute =
    !visit.isPast && findPartySpokenFor(visit.viewer, [row.from], isOurPartyInView(visit.people)) !== undefined;
  const more = (
    <More visit={visit}>
      <a href={visit.to(`/lots/${row.lot}`)}>{defence.lot}</a>
      {mayDispute && <a href={newCasePath({ refusal: row.key })}>{visit.words.cases.dispute.refusal}</a>}
      {mayWrite(visit) && !breach && <QuoteThisButton visit={visit} kind="refusal" subject={row.key} />}
      <CaseFileLink visit={visit} kind="refusal" id={row.key} />
    </More>
  );
  return (
    <>
      <Headline detail={`${visit.say.moment(row.at)}: ${defence.blocked.offered(offer)}.`} actions={more}>
        <b>{defence.blocked.one}</b>
      </Headline>
      <IfItLeft {...props} />
      {rules.map((rule) => (
        <RuleSection visit={visit} rule={rule} />
      ))}
    </>
  );
}
