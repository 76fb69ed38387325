import type { ComponentChildren } from 'preact';
import { findOnlyTally } from '#web/pages/governance/proposals/vote-lines.tsx';
import { ErrorSummary } from '#web/kit/form.tsx';
import { RollBarWithCounts } from '#web/kit/roll.tsx';
import { QuoteThisButton } from '#web/pages/chronicle/stories/quote-this.tsx';
import { More } from '#web/kit/more.tsx';
import type { Visit } from '#web/visit.ts';
import type { DecidingRule, RefusalExplained } from './refusal.ts';
import { mayWrite } from '#chronicle/media';
import { Folded } from '#web/kit/folded.tsx';
import { RefusalGrounds, type Grounds } from '#web/kit/grounds.tsx';
import { readsCommunity } from '#kernel';

export function toGrounds({ words, viewer }: Visit, refusal: RefusalExplained): Grounds {
  const { refused } = words.materials;
  const { title, barriers, hasSeveralCauses, isOnRecord, lacksReport } = refusal;
  function listLinks({ votes, href, title: text }: DecidingRule) {
    const lines = votes.map((line) => ({ text: line.text, ...(line.vote.path && { href: line.vote.path }) }));
    const path = votes.at(-1)?.vote.path;
    return [...lines, path ? { href: `${path}/recount`, text: refused.check } : { href, text }];
  }
  const rules = refusal.rules.map((rule) => ({ heading: rule.heading, says: rule.says, links: listLinks(rule) }));
  const ways = [
    ...refusal.ways.map((text) => ({ text })),
    ...(lacksReport ? [{ href: '/reports', text: words.custody.reports.dueTitle }] : []),
  ];
  const seenBy = readsCommunity(viewer) ? words.refused.onRecord : refused.seen;
  const next = { title: refused.now, lead: hasSeveralCauses ? refused.several : undefined, ways };
  return { title, barriers, rules, next, onRecord: isOnRecord ? seenBy : undefined };
}

interface RefusalProps {
  readonly visit: Visit;
  readonly refusal: RefusalExplained | undefined;
  /** The labels of the form's own fields. */
  readonly labels?: Readonly<Record<string, string>>;
  /** One more thing that the reader can do about a refusal by a rule. */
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
  const tallies = refusal.rules.map((rule) => findOnlyTally(rule.votes));
  const votes = tallies.map((tally) => tally && <RollBarWithCounts visit={visit} vote={tally} />);
  return (
    <div class="wrong barred" role="alert" tabindex={-1} id="mend" autofocus>
      <RefusalGrounds grounds={toGrounds(visit, refusal)} votes={votes}>
        {children}
      </RefusalGrounds>
      <More visit={visit}>
        {refusal.quotable && mayWrite(visit) && <QuoteThisButton visit={visit} kind="refusal" {...refusal.quotable} />}
      </More>
    </div>
  );
}

interface PageProps {
  readonly visit: Visit;
  readonly refusal: RefusalExplained;
  /** What a keeper can do if the material has left all the same. */
  readonly ifLeft?: ComponentChildren;
  /** Shown under the heading. */
  readonly lead?: ComponentChildren;
  /** The form, with what was typed. */
  readonly children: ComponentChildren;
}

/** Takes the place of a form's page once a rule has refused a sale, a handover or a request. */
export function RefusedByRulePage({ visit, refusal, lead, ifLeft, children }: PageProps) {
  const { refused } = visit.words.materials;
  return (
    <div class="slim">
      <h1>
        <b>{refusal.what ?? refused.heading}</b>
      </h1>
      {lead}
      <RefusalNotice visit={visit} refusal={refusal}>
        {ifLeft}
      </RefusalNotice>
      <Folded label={refused.change}>{children}</Folded>
    </div>
  );
}
