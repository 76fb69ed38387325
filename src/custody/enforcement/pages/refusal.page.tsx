import type { ComponentChildren } from 'preact';
import { ErrorSummary } from '#web/kit/form.tsx';
import { RollBarWithCounts } from '#web/kit/roll.tsx';
import { QuoteThisButton } from '#chronicle/stories/pages/quote-this.tsx';
import { More } from '#web/kit/more.tsx';
import type { Visit } from '#web/visit.ts';
import type { DecidingRule, RefusalExplained } from './refusal.ts';
import { mayWrite } from '#chronicle/media';
import { Folded } from '#web/kit/folded.tsx';

function DecidingRuleDetails({
  visit,
  rule: { title, heading, href, says, decided, vote, standing },
}: {
  readonly visit: Visit;
  readonly rule: DecidingRule;
}) {
  const { refused } = visit.words.materials;
  return (
    <div class="rule">
      <h3>{heading}</h3>
      {says.map((text) => (
        <p>{text}</p>
      ))}
      {standing?.count && <RollBarWithCounts visit={visit} vote={{ ...standing.count, quorum: undefined }} />}
      <p>
        {decided}{' '}
        {vote ? (
          <>
            <a href={`/proposals/${vote.key}`}>{refused.vote}</a> ·{' '}
            <a href={`/proposals/${vote.key}/recount`}>{refused.check}</a>
          </>
        ) : (
          <a href={href}>{title}</a>
        )}
      </p>
    </div>
  );
}

interface GroundsProps {
  readonly visit: Visit;
  readonly refusal: RefusalExplained;
}

/** The rules, their votes, and what the reader can do. */
export function RefusalGrounds({ visit, refusal }: GroundsProps) {
  const { refused } = visit.words.materials;
  const { rules, barriers, ways, hasSeveralCauses, isOnRecord, lacksReport } = refusal;
  return (
    <>
      {barriers.map((text) => (
        <p>{text}</p>
      ))}
      {rules.map((rule) => (
        <DecidingRuleDetails visit={visit} rule={rule} />
      ))}
      <h3>{refused.now}</h3>
      {hasSeveralCauses && <p>{refused.several}</p>}
      <ul>
        {ways.map((way) => (
          <li>{way}</li>
        ))}
        {lacksReport && (
          <li>
            <a href="/reports">{visit.words.custody.reports.dueTitle}</a>
          </li>
        )}
      </ul>
      {isOnRecord && <p class="soft">{visit.viewer.member ? visit.words.refused.onRecord : refused.seen}</p>}
    </>
  );
}

interface RefusalProps {
  readonly visit: Visit;
  readonly refusal: RefusalExplained | undefined;
  /** The labels of the form's own fields. */
  readonly labels?: Readonly<Record<string, string>>;
  /** Shown under the title of a refusal by a rule. */
  readonly children?: ComponentChildren;
}

/** Shown at the top of a rejected form: the rules behind a refusal by protocol, or else the usual error summary. */
export function RefusalNotice({ visit, refusal, labels, children }: RefusalProps) {
  const { offer, answer, ask } = visit.words.materials;
  if (!refusal)
    return (
      <ErrorSummary
        visit={visit}
        labels={{
          to: offer.to,
          newParty: offer.newName,
          newPlace: visit.words.custody.heaps.places.newName,
          passes: offer.passes,
          expiresAt: offer.expires,
          location: answer.place,
          party: ask.as,
          purpose: ask.purpose,
          ...labels,
        }}
      />
    );
  return (
    <div class="wrong barred" role="alert" tabindex={-1} id="mend" autofocus>
      <h2>{refusal.title}</h2>
      {children}
      <RefusalGrounds visit={visit} refusal={refusal} />
      <More visit={visit}>
        {refusal.quotable && mayWrite(visit) && <QuoteThisButton visit={visit} kind="refusal" {...refusal.quotable} />}
      </More>
    </div>
  );
}

interface PageProps extends GroundsProps {
  /** Shown before the rules, such as what a keeper can do if the material has left all the same. */
  readonly lead?: ComponentChildren;
  /** The form, with what was typed. */
  readonly children: ComponentChildren;
}

/** Takes the place of a form's page once a rule has refused a sale, a handover or a request. */
export function RefusedByRulePage({ visit, refusal, lead, children }: PageProps) {
  const { refused } = visit.words.materials;
  return (
    <div class="slim">
      <h1>
        <b>{refusal.what ?? refused.heading}</b>
      </h1>
      <RefusalNotice visit={visit} refusal={refusal}>
        {lead}
      </RefusalNotice>
      <Folded label={refused.change}>{children}</Folded>
    </div>
  );
}
