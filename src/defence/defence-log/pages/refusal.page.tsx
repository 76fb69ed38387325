import type { VNode } from 'preact';
import type { RefusedRequest } from '../index.ts';
import { CaseFileLink } from '#history/case-files/pages/link.tsx';
import { shortenToExcerpt } from '#web/kit/excerpt.ts';
import { MaterialPatterns, MaterialSwatch } from '#web/kit/material.tsx';
import { Phrase } from '#web/kit/phrase.tsx';
import { RollBarWithCounts } from '#web/kit/roll.tsx';
import { RequestMaterialLink } from '#custody/handovers/pages/ask-link.tsx';
import { QuoteThisButton } from '#chronicle/stories/pages/quote-this.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import type { RuleShown } from './refusal.ts';

export interface RefusalSeen {
  readonly row: RefusedRequest;
  /** The material's name, as used within a sentence. */
  readonly stuff: string;
  readonly what: string;
  readonly rules: readonly RuleShown[];
  readonly cases: VNode | undefined;
  /** Whether the viewer acts for the party that made the request. */
  readonly isMine: boolean;
  /** The codes and names of the materials that the party could request instead. */
  readonly instead: readonly { readonly code: string; readonly name: string }[];
}

function RuleSection({ visit, rule }: { readonly visit: Visit; readonly rule: RuleShown }) {
  const {
    words: { defence },
    say,
  } = visit;
  return (
    <section>
      <h2>
        {defence.rule} <a href={visit.to(rule.to)}>{rule.title}</a>
      </h2>
      {rule.prose !== '' && (
        <p class="big quote">{visit.words.people.said({ text: shortenToExcerpt(rule.prose, 320) })}</p>
      )}
      {rule.says.map((one) => (
        <p>{one}</p>
      ))}
      {rule.vote && (
        <>
          {rule.vote.bar && <RollBarWithCounts visit={visit} vote={rule.vote.bar} />}
          <p>
            {defence.decidedOn({ day: say.day(rule.vote.decidedAt), days: rule.vote.days })}{' '}
            <a href={visit.to(rule.vote.to)}>{defence.checkCount}</a>
          </p>
        </>
      )}
    </section>
  );
}

/** Shows what the party could request instead, and how it can challenge the rule. */
function AlternativesToRefusedRequest({
  visit,
  instead,
}: {
  readonly visit: Visit;
  readonly instead: RefusalSeen['instead'];
}) {
  const {
    words: { defence },
  } = visit;
  return (
    <>
      <Section title={defence.instead}>
        {instead.length === 0 && <p>{defence.nothingElse}</p>}
        <MaterialPatterns codes={instead.map(({ code }) => code)} />
        <ul class="stuff">
          {instead.map(({ code, name }) => (
            <li>
              <MaterialSwatch code={code} />
              {name}
            </li>
          ))}
        </ul>
        {instead.length > 0 && <RequestMaterialLink visit={visit} />}
      </Section>
      <Section title={defence.wrongRule}>
        <p>{defence.wrongRuleNext}</p>
        <p class="soft">{defence.seen}</p>
      </Section>
    </>
  );
}

export function RefusalPage({ visit, seen }: { readonly visit: Visit; readonly seen: RefusalSeen }) {
  const {
    words: { defence },
    say,
  } = visit;
  const { row, stuff, what, rules, isMine, instead } = seen;
  const party = visit.name(row.party);
  return (
    <>
      <h1>
        <Phrase of={defence.staysHere({ material: stuff })} />
      </h1>
      <p class="big">
        {isMine
          ? defence.youAsked({ goods: what, party, isTaken: row.act === 'acceptance' })
          : defence.partyAsked({ goods: what, party, isTaken: row.act === 'acceptance' })}{' '}
        {defence.keptByVote}
      </p>
      <p class="soft">
        {say.moment(row.at)}
        {visit.viewer.member && row.lot !== null && (
          <>
            {' '}
            · <a href={visit.to(`/lots/${row.lot}`)}>{defence.lot}</a>
          </>
        )}{' '}
        · <a href={visit.to(`/defence?party=${row.party}`)}>{defence.allOf({ party })}</a>
      </p>
      <QuoteThisButton visit={visit} kind="refusal" subject={row.key} />
      <div class={isMine ? 'two' : 'lead'}>
        <div>
          {rules.map((rule) => (
            <RuleSection visit={visit} rule={rule} />
          ))}
          {seen.cases}
          <CaseFileLink visit={visit} kind="refusal" id={row.key} />
        </div>
        {isMine && (
          <div>
            <AlternativesToRefusedRequest visit={visit} instead={instead} />
          </div>
        )}
      </div>
    </>
  );
}
